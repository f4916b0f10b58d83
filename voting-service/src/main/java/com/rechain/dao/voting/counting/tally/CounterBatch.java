package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.paper.UrnCount;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The counters of several votes, read with one statement. */
public final class CounterBatch {
    private static final String COUNTERS =
            """
            SELECT counter.proposal_id, counter.choice, SUM(counter.weight), SUM(counter.ballots)
            FROM tally_counter counter WHERE counter.proposal_id IN \
            """;
    private static final String BY_CHOICE = " GROUP BY counter.proposal_id, counter.choice";

    private final Map<UUID, List<Counter>> counters;

    private record Counter(UUID proposalId, String choice, Count count) {}

    private CounterBatch(List<Counter> rows) {
        counters = rows.stream().collect(Collectors.groupingBy(Counter::proposalId));
    }

    public static CounterBatch read(Connection connection, List<UUID> ids) throws SQLException {
        if (ids.isEmpty()) {
            return new CounterBatch(List.of());
        }
        return new CounterBatch(
                Sql.of(COUNTERS)
                        .inList(ids)
                        .add(BY_CHOICE)
                        .list(connection, CounterBatch::counter));
    }

    /** The running tally of one of the votes, as the tally route computes it. */
    public TallyView tally(
            Box box, BoxStatus status, Eligible eligible, Instant asOf, Instant now) {
        return TallyView.of(
                box,
                new TallySnapshot(status, running(box), eligible, null, UrnCount.withoutUrn(box)),
                asOf,
                now);
    }

    Tally running(Box box) {
        Tally tally = box.emptyTally();
        for (Counter counter : counters.getOrDefault(box.proposalId(), List.of())) {
            TallyRows.add(tally, box, counter.choice(), counter.count());
        }
        return tally;
    }

    private static Counter counter(ResultSet row) throws SQLException {
        return new Counter(
                Columns.id(row, 1),
                row.getString(2),
                new Count(Columns.number(row, 3), row.getLong(4)));
    }
}
