package com.rechain.dao.voting.box.electorate.store;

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
 * The SQL that counts represented voters. A voter is represented if their delegate has voted and
 * they have not. Voting in person takes back all delegated weight, so no voter counts twice.
 *
 * <p>A flow is weight that a delegator (its owner) has passed to a delegate (its target). Delegates
 * who have voted without any weight of their own are counted separately.
 */
public final class RepresentedVoterRows {
    private static final String CAST_FLOWS =
            """
            FROM electorate_flow flow
            JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL\
            """;
    private static final String COUNT_DELEGATORS = "SELECT COUNT(DISTINCT flow.owner_id) ";
    private static final String COUNT_DELEGATES = "SELECT COUNT(DISTINCT flow.target_id) ";
    private static final String WITHOUT_OWN_WEIGHT =
            """
            AND EXISTS (SELECT 1 FROM electorate_entry entry
                WHERE entry.proposal_id = flow.proposal_id AND entry.voter_id = flow.target_id AND entry.own_weight = 0)\
            """;
    private static final String DELEGATE_OF_EACH_DELEGATOR =
            "SELECT MIN(flow.target_id) " + CAST_FLOWS + " GROUP BY flow.owner_id";
    private static final String CAST_FLOWS_WITH_NEW_BALLOTS =
            """
            FROM electorate_flow flow
            LEFT JOIN ballot ON ballot.proposal_id = flow.proposal_id AND ballot.voter_id = flow.target_id
            LEFT JOIN electorate_flow_via via
                ON via.proposal_id = flow.proposal_id AND via.flow_no = flow.flow_no AND via.via_id IN %1$s
            WHERE flow.proposal_id = ? AND flow.overridden_by IS NULL AND via.via_id IS NULL
                AND (ballot.voter_id IS NOT NULL OR flow.target_id IN %1$s)\
            """;

    private RepresentedVoterRows() {}

    /**
     * The electorate's totals, with the counts of represented voters and of ballots without own
     * weight. Runs only the queries that this vote needs.
     */
    public static Eligibility eligibility(Connection connection, Box box, Electorate frozen)
            throws SQLException {
        Eligibility eligible = eligibilityAfter(connection, box, frozen, List.of());

        // A member still counts as represented if the proxy holder casts a separate ballot for
        // them, so such ballots change no quorum.
        long separate = box.kind().proxyBallots(connection, box.proposalId()).size();
        return separate == 0
                ? eligible
                : eligible.withProxyBallots(eligible.proxyBallots() + separate)
                        .withRepresented(
                                box.rules().countsRepresented()
                                        ? eligible.represented() + separate
                                        : 0);
    }

    /** The eligibility as it will be once the ballots of {@code newVoters} are written. */
    public static Eligibility eligibilityAfter(
            Connection connection, Box box, Electorate frozen, List<UUID> newVoters)
            throws SQLException {
        Eligibility eligible = frozen.eligible();
        if (box.rules().countsRepresented()) {
            eligible =
                    eligible.withRepresented(
                            count(
                                    connection,
                                    selectFromCastFlows(COUNT_DELEGATORS, box, newVoters)));
        }
        return frozen.proxies() == null
                ? eligible
                : eligible.withProxyBallots(
                        count(
                                connection,
                                selectFromCastFlows(COUNT_DELEGATES, box, newVoters)
                                        .add(" " + WITHOUT_OWN_WEIGHT)));
    }

    private static Sql selectFromCastFlows(String select, Box box, List<UUID> newVoters) {
        String flows =
                newVoters.isEmpty()
                        ? CAST_FLOWS
                        : CAST_FLOWS_WITH_NEW_BALLOTS.formatted(Sql.marks(newVoters.size()));
        return Sql.of(select + flows, newVoters.toArray())
                .with(box.proposalId())
                .with(newVoters.toArray());
    }

    /**
     * How many voters each delegate represents. A voter with several delegates counts for the one
     * with the lowest id.
     */
    public static Map<UUID, Long> byDelegate(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(DELEGATE_OF_EACH_DELEGATOR, proposalId).ids(connection).stream()
                .collect(Collectors.groupingBy(delegate -> delegate, Collectors.counting()));
    }

    private static long count(Connection connection, Sql count) throws SQLException {
        return count.first(connection, row -> row.getLong(1)).orElseThrow();
    }
}
