package com.rechain.dao.voting.counting.closing;

import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** How a kind of vote goes from open to being counted. The defaults describe an ordinary vote. */
public interface VoteEnding {
    /** How much longer than usual a ballot that arrived in time can take to be stored. */
    default Duration extraGrace() {
        return Duration.ZERO;
    }

    /** Does the reads that cannot run in the vote's transaction; returns the step to run in it. */
    default LockedStep prepare(Box box) {
        return (connection, _) ->
                BoxRows.changeState(connection, box.proposalId(), BoxState.OPEN, BoxState.TALLYING);
    }

    /** Cancels the ended votes that have waited too long to be counted. */
    default void cancelOverdue() {}

    /** Ends an open box while the transaction holds its lock. */
    interface LockedStep {
        boolean end(Connection connection, BoxStatus status) throws SQLException;
    }
}
