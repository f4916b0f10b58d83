package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores batches of ballots durably. */
public interface BatchStore {

    /**
     * Decides and writes all ballots in one transaction.
     *
     * @return one outcome per ballot, in order, after the commit
     * @throws SQLException when nothing was written
     * @throws CommitUnknownException when the connection was lost at the commit
     */
    CommittedBatch write(List<SubmittedBallot> batch) throws SQLException;

    /**
     * Looks up whether the transaction of a lost commit was written; empty if not. Waits until that
     * transaction has ended, so that the result is final.
     */
    Optional<CommittedBatch> findWritten(BatchPlan plan) throws SQLException;

    /** A committed batch; {@code freshness} is the primary's time afterwards, in microseconds. */
    record CommittedBatch(List<CastOutcome> outcomes, long freshness) {}
}
