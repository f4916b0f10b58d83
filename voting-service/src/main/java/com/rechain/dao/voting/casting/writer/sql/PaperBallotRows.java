package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import com.rechain.dao.voting.casting.writer.decision.FlowKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Stores the ballots of a paper sheet with the same plan and SQL as online ballots, so that they
 * take back delegated weight in the same way.
 */
public final class PaperBallotRows {

    private static final int BATCH = 200;

    private PaperBallotRows() {}

    /**
     * The transaction must hold the exclusive lock of the box.
     *
     * @param choices by voter; each voter has weight, and no ballot of their own yet
     */
    public static void write(Connection connection, Box box, Map<UUID, String> choices, Instant at)
            throws SQLException {
        // Paper ballots are entered after the end, so decide them as if the box were still open.
        BoxStatus open = new BoxStatus(box.proposalId(), BoxState.OPEN, null, at, Instant.MAX);
        for (List<SubmittedBallot> batch :
                choices.entrySet().stream()
                        .map(row -> SubmittedBallot.onPaper(box, row.getKey(), row.getValue(), at))
                        .gather(Gatherers.windowFixed(BATCH))
                        .toList()) {
            BatchFacts facts = facts(connection, open, batch);
            BatchPlan plan = BatchPlan.of(batch, facts);
            boolean replacesOwn =
                    batch.stream()
                            .map(row -> facts.current().get(row.key()))
                            .anyMatch(stored -> stored != null && stored.holderId() == null);
            if (replacesOwn || plan.recorded().size() != batch.size()) {
                throw new SQLException("a row of a checked sheet is not its voter's first ballot");
            }
            BatchWriteRows.write(connection, plan, 0, at);
        }
    }

    private static BatchFacts facts(
            Connection connection, BoxStatus box, List<SubmittedBallot> batch) throws SQLException {
        SortedSet<BallotKey> keys =
                batch.stream()
                        .map(SubmittedBallot::key)
                        .collect(Collectors.toCollection(TreeSet::new));
        Map<BallotKey, List<FlowKey.LiveFlow>> flows = LiveFlowRows.findByVoter(connection, keys);
        flows.values().stream()
                .flatMap(List::stream)
                .map(FlowKey.LiveFlow::target)
                .forEach(keys::add);
        BatchLockRows.Entries entries = BatchLockRows.lockEntries(connection, keys, "");
        return new BatchFacts(
                Map.of(box.proposalId(), box),
                entries.weights(),
                entries.current(),
                Map.of(),
                flows);
    }
}
