package com.rechain.dao.voting.overview.summary;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The SQL that reads several votes at once. Each statement goes only to the shards of its votes.
 */
final class SummaryRows {
    private static final String VOTES =
            """
            SELECT box.proposal_id, box.space_id, box.choices, box.rules, box.rules_hash, box.starts_at,
                COALESCE(box.scheduled_ends_at, box.ends_at), box.published_at, box.labels,
                box.state, box.outcome, box.ends_at, box.delegated,
                COALESCE(electorate.total_weight, 0), COALESCE(electorate.voters - electorate.proxies, 0), box.meeting
            FROM box STRAIGHT_JOIN electorate ON electorate.proposal_id = box.proposal_id
            WHERE box.proposal_id IN \
            """;
    private static final String VOTED =
            "SELECT proposal_id FROM ballot FORCE INDEX (PRIMARY) WHERE voter_id = ? AND proposal_id IN ";
    private static final String RESULTS =
            "SELECT proposal_id, document FROM result WHERE round = 1 AND proposal_id IN ";

    private SummaryRows() {}

    static List<ListedVote> votes(Connection connection, List<UUID> ids) throws SQLException {
        return among(Sql.of(VOTES), ids).list(connection, SummaryRows::vote);
    }

    /** Filters the ids to the votes in which the voter has a ballot. */
    static List<UUID> voted(Connection connection, UUID voterId, List<UUID> ids)
            throws SQLException {
        return among(Sql.of(VOTED, voterId), ids).ids(connection);
    }

    /** The certified documents by proposal. */
    static Map<UUID, String> results(Connection connection, List<UUID> ids) throws SQLException {
        if (ids.isEmpty()) {
            return Map.of();
        }
        return among(Sql.of(RESULTS), ids)
                .list(connection, row -> Map.entry(Columns.id(row, 1), row.getString(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Sql among(Sql select, List<UUID> ids) {
        return select.inList(ids);
    }

    private static ListedVote vote(ResultSet row) throws SQLException {
        Box box = BoxRows.read(row);
        BoxStatus status =
                new BoxStatus(
                        box.proposalId(),
                        BoxState.valueOf(row.getString(10)),
                        row.getString(11),
                        box.startsAt(),
                        Columns.instant(row, 12),
                        row.getBoolean(13));
        return new ListedVote(box, status, new Eligible(Columns.number(row, 14), row.getLong(15)));
    }
}
