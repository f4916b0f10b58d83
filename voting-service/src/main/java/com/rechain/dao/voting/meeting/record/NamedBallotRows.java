package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.ChoiceText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds the ballots that count for given members: cast by them, on paper or by a proxy holder. */
final class NamedBallotRows {

    private static final String OWN =
            """
            SELECT ballot.voter_id, ballot.cast_at, ballot.choice, box.ends_at, ballot.cast_by
            FROM box JOIN ballot ON ballot.proposal_id = box.proposal_id
            WHERE box.proposal_id = ? AND ballot.voter_id IN \
            """;
    private static final String BY_HOLDERS =
            """
            SELECT flow.owner_id, ballot.cast_at, flow.target_id
            FROM electorate_flow flow JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL AND flow.owner_id IN \
            """;

    private NamedBallotRows() {}

    enum Way {
        OWN,
        PAPER,
        URN,
        PROXY
    }

    /**
     * A ballot cast in a member's name.
     *
     * @param choice in words; set only for a paper ballot, whose entry the voter has never seen
     */
    record NamedBallot(
            UUID proposalId,
            UUID voterId,
            Way way,
            @Nullable UUID holderId,
            Instant castAt,
            @Nullable String choice) {}

    static List<NamedBallot> find(Connection connection, Box box, List<UUID> members)
            throws SQLException {
        List<NamedBallot> all =
                new ArrayList<>(among(OWN, box, members).list(connection, row -> own(box, row)));
        all.addAll(
                among(BY_HOLDERS, box, members)
                        .list(
                                connection,
                                row ->
                                        new NamedBallot(
                                                box.proposalId(),
                                                Columns.id(row, 1),
                                                Way.PROXY,
                                                Columns.id(row, 3),
                                                Columns.instant(row, 2),
                                                null)));
        return all;
    }

    private static Sql among(String select, Box box, List<UUID> members) {
        return Sql.of(select, box.proposalId()).inList(members);
    }

    private static NamedBallot own(Box box, ResultSet row) throws SQLException {
        Instant castAt = Columns.instant(row, 2);
        UUID holderId = Columns.idOrNull(row, 5);
        if (holderId != null) {
            return new NamedBallot(
                    box.proposalId(), Columns.id(row, 1), Way.PROXY, holderId, castAt, null);
        }
        String choice = row.getString(3);
        Way onSheet = Box.isInUrn(choice) ? Way.URN : Way.PAPER;
        Way way = castAt.isBefore(Columns.instant(row, 4)) ? Way.OWN : onSheet;
        return new NamedBallot(
                box.proposalId(),
                Columns.id(row, 1),
                way,
                null,
                castAt,
                way == Way.PAPER ? ChoiceText.of(box, choice) : null);
    }
}
