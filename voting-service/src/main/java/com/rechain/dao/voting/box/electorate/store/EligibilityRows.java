package com.rechain.dao.voting.box.electorate.store;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.WithdrawalRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Reads the facts about voters and candidates that are needed to decide a vote. */
public final class EligibilityRows {

    private EligibilityRows() {}

    public static Eligibility find(Connection connection, Box box) throws SQLException {
        Optional<Electorate> frozen = ElectorateRows.find(connection, box.proposalId());
        return frozen.isEmpty()
                ? new Eligible(BigInteger.ZERO, 0)
                : find(connection, box, frozen.get());
    }

    /** The eligibility for an electorate that the caller has read already. */
    public static Eligibility find(Connection connection, Box box, Electorate frozen)
            throws SQLException {
        Eligibility eligible =
                RepresentedVoterRows.eligibility(connection, box, frozen)
                        .withWithdrawn(WithdrawalRows.find(connection, box));
        return box.kind().withAttendance(connection, box.proposalId(), eligible);
    }
}
