package com.rechain.dao.voting.tally;

import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.electorate.Electorate;
import com.rechain.dao.voting.electorate.ElectorateRows;
import com.rechain.dao.voting.electorate.RepresentedRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;

/** The data that a running tally is shown from, read over one connection. */
record TallySnapshot(BoxStatus row, Tally tally, Eligible eligible) {

    static TallySnapshot read(Connection connection, Box box) throws SQLException {
        BoxStatus row =
                BoxRows.status(connection, box.proposalId())
                        .orElseThrow(() ->
                                new IllegalStateException("the box is missing in the database"));
        Eligible eligible =
                ElectorateRows.find(connection, box.proposalId())
                        .map(Electorate::eligible)
                        .orElse(new Eligible(BigInteger.ZERO, 0));
        // The ballots first: a represented voter who votes between the two reads must not count
        // twice.
        Tally tally = TallyRows.running(connection, box);
        return new TallySnapshot(row, tally, RepresentedRows.added(connection, box, eligible));
    }
}
