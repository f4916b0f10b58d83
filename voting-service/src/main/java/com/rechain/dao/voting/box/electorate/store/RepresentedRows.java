package com.rechain.dao.voting.box.electorate.store;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.outcome.Eligibility;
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
 * It also counts the targets of these flows that have no own weight.
 */
public final class RepresentedRows {
    private static final String CAST_FLOWS =
            """
            FROM electorate_flow flow
            JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL\
            """;
    private static final String OWNERS = "SELECT COUNT(DISTINCT flow.owner_id) ";
    private static final String TARGETS = "SELECT COUNT(DISTINCT flow.target_id) ";
    private static final String WITHOUT_OWN_WEIGHT =
            """
            AND EXISTS (SELECT 1 FROM electorate_entry entry
                WHERE entry.proposal_id = flow.proposal_id AND entry.voter_id = flow.target_id AND entry.own_weight = 0)\
            """;
    private static final String DELEGATES =
            "SELECT MIN(flow.target_id) " + CAST_FLOWS + " GROUP BY flow.owner_id";
    private static final String CAST_FLOWS_AFTER =
            """
            FROM electorate_flow flow
            LEFT JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            LEFT JOIN electorate_flow_via via
                ON via.proposal_id = flow.proposal_id AND via.flow_no = flow.flow_no AND via.via_id IN %1$s
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL AND via.via_id IS NULL
                AND (ballot.voter_id IS NOT NULL OR flow.target_id IN %1$s)\
            """;

    private static final String BY_HOLDERS =
"""
SELECT ballot.voter_id, ballot.cast_by FROM electorate_flow flow
JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.owner_id
WHERE flow.proposal_id = ? AND ballot.cast_by IS NOT NULL\
""";

    private RepresentedRows() {}

    /** The electorate with what delegates have cast. Reads only the numbers that this vote has. */
    public static Eligibility added(Connection connection, Box box, Electorate frozen)
            throws SQLException {
        Eligibility eligible = addedAfter(connection, box, frozen, List.of());

        // A giver stays represented if the holder casts a separate ballot, so no quorum changes by
        // it.
        long separate = castByHolders(connection, box).size();
        return separate == 0
                ? eligible
                : eligible.withProxyBallots(eligible.proxyBallots() + separate)
                        .withRepresented(
                                box.rules().countsRepresented()
                                        ? eligible.represented() + separate
                                        : 0);
    }

    /** The eligibility as it will be once the ballots of {@code voters} are written. */
    public static Eligibility addedAfter(
            Connection connection, Box box, Electorate frozen, List<UUID> voters)
            throws SQLException {
        Eligibility eligible = frozen.eligible();
        if (box.rules().countsRepresented()) {
            eligible =
                    eligible.withRepresented(count(connection, overCastFlows(OWNERS, box, voters)));
        }
        return frozen.proxies() == null
                ? eligible
                : eligible.withProxyBallots(
                        count(
                                connection,
                                overCastFlows(TARGETS, box, voters).add(" " + WITHOUT_OWN_WEIGHT)));
    }

    private static Sql overCastFlows(String select, Box box, List<UUID> voters) {
        String flows =
                voters.isEmpty()
                        ? CAST_FLOWS
                        : CAST_FLOWS_AFTER.formatted(Sql.marks(voters.size()));
        return Sql.of(select + flows)
                .with(voters.toArray())
                .with(box.proposalId())
                .with(voters.toArray());
    }

    /** For each giver whose ballot a proxy holder has cast, that holder. Only meetings have any. */
    public static Map<UUID, UUID> castByHolders(Connection connection, Box box)
            throws SQLException {
        if (box.meeting() == null
                || box.rules().isSecret()
                || box.rules().delegation().depth() == 0) {
            return Map.of();
        }
        return Sql.of(BY_HOLDERS)
                .with(box.proposalId())
                .list(connection, row -> Map.entry(Columns.id(row, 1), Columns.id(row, 2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** How many voters each delegate represents. A voter with several counts for the lowest id. */
    public static Map<UUID, Long> byDelegate(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(DELEGATES).with(proposalId).ids(connection).stream()
                .collect(Collectors.groupingBy(delegate -> delegate, Collectors.counting()));
    }

    private static long count(Connection connection, Sql count) throws SQLException {
        return count.first(connection, row -> row.getLong(1)).orElseThrow();
    }
}
