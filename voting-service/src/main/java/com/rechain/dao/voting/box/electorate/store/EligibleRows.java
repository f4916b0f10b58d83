package com.rechain.dao.voting.box.electorate.store;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.WithdrawalRows;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Reads what a decision needs to know of voters and candidates. */
public final class EligibleRows {

    private EligibleRows() {}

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
                RepresentedRows.added(connection, box, frozen)
                        .withWithdrawn(WithdrawalRows.find(connection, box));
        return box.meeting() == null
                ? eligible
                : LogRecordRows.document(connection, box.proposalId(), VoteRecord.Kind.ATTENDED)
                        .map(MeetingRecords::present)
                        .map(eligible::withAttendance)
                        .orElse(eligible);
    }
}
