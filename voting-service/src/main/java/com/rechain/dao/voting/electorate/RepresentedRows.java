package com.rechain.dao.voting.electorate;

import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.Box;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The SQL that counts represented voters: owners of a flow that is not taken back and whose target
 * has a ballot. A voter's own ballot takes back all of the voter's flows, so no voter counts twice.
 */
public final class RepresentedRows {
    private static final String CAST_FLOWS =
            """
            FROM electorate_flow flow
            JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL\
            """;
    private static final String COUNT = "SELECT COUNT(DISTINCT flow.owner_id) " + CAST_FLOWS;
    private static final String DELEGATES =
            "SELECT MIN(flow.target_id) " + CAST_FLOWS + " GROUP BY flow.owner_id";
    private static final String COUNT_AFTER =
            """
            SELECT COUNT(DISTINCT flow.owner_id) FROM electorate_flow flow
            LEFT JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            LEFT JOIN electorate_flow_via via
                ON via.proposal_id = flow.proposal_id AND via.flow_no = flow.flow_no AND via.via_id IN %1$s
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL AND via.via_id IS NULL
                AND (ballot.voter_id IS NOT NULL OR flow.target_id IN %1$s)\
            """;

    private RepresentedRows() {}

    /** The electorate with its represented voters. Reads nothing unless the quorum counts them. */
    public static Eligible added(Connection connection, Box box, Eligible frozen)
            throws SQLException {
        return box.rules().countsRepresented()
                ? frozen.withRepresented(count(connection, Sql.of(COUNT).with(box.proposalId())))
                : frozen;
    }

    /** The same as it will be once the ballots of {@code voters} are written. */
    public static Eligible addedAfter(
            Connection connection, Box box, Eligible frozen, List<UUID> voters)
            throws SQLException {
        if (!box.rules().countsRepresented() || voters.isEmpty()) {
            return added(connection, box, frozen);
        }
        Sql count =
                Sql.of(COUNT_AFTER.formatted(Sql.marks(voters.size())))
                        .with(voters.toArray())
                        .with(box.proposalId())
                        .with(voters.toArray());
        return frozen.withRepresented(count(connection, count));
    }

    /** How many voters each delegate represents. A voter with several counts for the lowest id. */
    public static Map<UUID, Long> byDelegate(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(DELEGATES)
                .with(proposalId)
                .list(connection, row -> Columns.id(row, 1))
                .stream()
                .collect(Collectors.groupingBy(delegate -> delegate, Collectors.counting()));
    }

    private static long count(Connection connection, Sql count) throws SQLException {
        return count.first(connection, row -> row.getLong(1)).orElseThrow();
    }
}
