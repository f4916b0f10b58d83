package com.rechain.dao.proposal.search.query;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.StatePredicate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds and runs the SQL for one page of a proposal list. It first finds the page's ids in a
 * covering index, and then reads their rows. The statement fixes the join order, because the query
 * planners would read and sort all spaces, or all proposals with a label.
 */
public final class ProposalListQuery {
    private static final String COLUMNS =
            "SELECT p.id, p.space_id, p.number, p.author_id, p.title, p.voting_system,"
                    + " p.labels, p.status, p.outcome, p.starts_at, p.ends_at, p.electorate_ready_at,"
                    + " p.challenge_ends_at, p.eta, p.expires_at, p.created_at,"
                    + " p.published_at, p.listed_at, p.meeting";
    // Read in the same statement, so that the change number matches the rows exactly.
    private static final String LAST_CHANGE =
            ", (SELECT last_change FROM proposal_sort_counter WHERE id = 1) AS last_change";

    /**
     * A label with up to this many proposals is read completely and sorted. For a more common one,
     * it is faster to read proposals in the order of the list and to skip those without the label.
     */
    private static final int MAX_RARE_LABEL_COUNT = 1_000;

    private static final String IS_COMMON =
            "SELECT COUNT(*) FROM (SELECT 1 FROM proposal_label WHERE label = ? LIMIT %d) AS counted"
                    .formatted(MAX_RARE_LABEL_COUNT + 1);

    private final ProposalFilter filter;
    private final ListSort sort;
    private final Instant now;
    private final boolean labelFirst;
    private final @Nullable ListCursor cursor;
    private final boolean keysChange;

    private ProposalListQuery(
            ProposalFilter filter,
            ListSort section,
            @Nullable ListCursor cursor,
            Instant now,
            boolean labelFirst) {
        this.filter = filter;
        this.sort = section;
        this.now = now;
        this.labelFirst = labelFirst;
        this.cursor = cursor;
        keysChange = sort.canChange(filter.own());
    }

    /**
     * Reads one row more than the limit of {@code filter}, which shows whether there is a next
     * page. The states are those at {@code now}.
     */
    public static List<ListRow> read(Connection connection, ProposalFilter filter, Instant now)
            throws SQLException {
        String label = filter.label();
        boolean labelFirst = label != null && !isCommon(connection, label);
        ListCursor cursor =
                filter.cursor() == null ? null : ListCursor.read(filter.cursor(), filter.sort());
        List<ListSort> sections = filter.sort().sections();
        int first = cursor == null ? 0 : sections.indexOf(cursor.sort());
        List<ListRow> rows = new ArrayList<>();
        for (int i = first; i < sections.size() && rows.size() <= filter.limit(); i++) {
            rows.addAll(
                    new ProposalListQuery(
                                    filter,
                                    sections.get(i),
                                    i == first ? cursor : null,
                                    now,
                                    labelFirst)
                            .read(connection));
        }
        return rows.stream().limit(filter.limit() + 1L).toList();
    }

    private static boolean isCommon(Connection connection, String label) throws SQLException {
        return Sql.of(IS_COMMON, label).first(connection, row -> row.getInt(1)).orElse(0)
                > MAX_RARE_LABEL_COUNT;
    }

    private List<ListRow> read(Connection connection) throws SQLException {
        // On a later page, sort by the keys as they were when the first page was read.
        Long firstPageChangeNumber = keysChange && cursor != null ? cursor.changeNumber() : null;
        Sql sql = firstPageChangeNumber == null ? byCurrentKeys() : byKeysAt(firstPageChangeNumber);
        return sql.list(connection, row -> row(row, firstPageChangeNumber));
    }

    private ListRow row(ResultSet row, @Nullable Long firstPageChangeNumber) throws SQLException {
        ProposalSummary proposal = ProposalSummary.read(row, now);
        Instant key =
                Columns.instant(row, firstPageChangeNumber == null ? sort.column() : "sort_key");
        Long latestChangeNumber = keysChange ? Long.valueOf(row.getLong("last_change")) : null;
        return new ListRow(
                proposal,
                new ListCursor(
                        sort,
                        key,
                        proposal.id(),
                        firstPageChangeNumber == null ? latestChangeNumber : firstPageChangeNumber),
                firstPageChangeNumber != null
                        && latestChangeNumber != null
                        && latestChangeNumber < firstPageChangeNumber);
    }

    private Sql byCurrentKeys() {
        String key = "p." + sort.column();
        Sql ids = Sql.of("SELECT STRAIGHT_JOIN p.id FROM ").add(tables());
        filter(ids, labelFirst);
        limitToPage(ids, key);
        return Sql.of(COLUMNS)
                .add(keysChange ? LAST_CHANGE : "")
                .add(" FROM (")
                .add(ids)
                .add(") page JOIN proposal p ON p.id = page.id")
                .add(sort.orderBy(key, "p.id"));
    }

    /** The page sorted by the keys as they were at this sort history change number. */
    private Sql byKeysAt(long changes) {
        String column = sort.column();
        Sql unchanged =
                Sql.of("SELECT STRAIGHT_JOIN p.id, p.%s AS sort_key FROM ".formatted(column))
                        .add(tables());
        filter(unchanged, labelFirst);
        unchanged.where(
                "NOT EXISTS (SELECT 1 FROM proposal_sort_history later"
                        + " WHERE later.proposal_id = p.id AND later.change_number > ?)",
                changes);
        limitToPage(unchanged, "p." + column);

        Sql changed =
                Sql.of(
                        "SELECT STRAIGHT_JOIN p.id, past.%s AS sort_key FROM proposal_sort_history past JOIN proposal p ON p.id = past.proposal_id"
                                .formatted(column));
        filter(changed, false);
        changed.where("past.change_number > ?", changes)
                .where(
                        "NOT EXISTS (SELECT 1 FROM proposal_sort_history earlier"
                                + " WHERE earlier.proposal_id = p.id AND earlier.change_number > ?"
                                + " AND earlier.change_number < past.change_number)",
                        changes);
        limitToPage(changed, "past." + column);

        return Sql.of(COLUMNS)
                .add(LAST_CHANGE)
                .add(", page.sort_key FROM (SELECT found.id, found.sort_key FROM ((")
                .add(unchanged)
                .add(") UNION ALL (")
                .add(changed)
                .add(")) found")
                .add(sort.orderBy("found.sort_key", "found.id"))
                .add(limit())
                .add(") page JOIN proposal p ON p.id = page.id")
                .add(sort.orderBy("page.sort_key", "p.id"));
    }

    private String tables() {
        return labelFirst
                ? "proposal_label l JOIN proposal p ON p.id = l.proposal_id"
                : "proposal p";
    }

    private void filter(Sql sql, boolean withLabels) {
        if (filter.label() != null && !withLabels) {
            sql.add(
                    " JOIN proposal_label l ON l.proposal_id = p.id AND l.label = ?",
                    filter.label());
        }
        if (filter.spaceId() == null && !filter.own()) {
            sql.add(" JOIN space_reference s ON s.id = p.space_id AND s.visibility = 'PUBLIC'");
        }
        if (filter.label() != null && withLabels) {
            sql.where("l.label = ?", filter.label());
        }
        if (filter.spaceId() != null) {
            sql.where("p.space_id = ?", filter.spaceId());
        }
        if (filter.authorId() != null) {
            sql.where("p.author_id = ?", filter.authorId());
        } else {
            sql.where("p.author_id <> ?", Proposal.Identity.REHEARSAL);
        }
        if (!filter.own()) {
            sql.where("p.status <> ?", ProposalState.DRAFT.name());
        }
        if (filter.state() != null) {
            StatePredicate predicate = StatePredicate.of(filter.state(), now);
            sql.where(predicate.sql(), predicate.parameters().toArray());
        }
        if (filter.stage() != null) {
            StatePredicate predicate = StatePredicate.of(filter.stage(), now);
            sql.where(predicate.sql(), predicate.parameters().toArray());
        }
        sort.sectionAt(now)
                .ifPresent(section -> sql.where(section.sql(), section.parameters().toArray()));
        if (filter.expression() != null) {
            sql.where("MATCH (p.words) AGAINST (? IN BOOLEAN MODE)", filter.expression());
        }
    }

    /** Limits the rows to those after the cursor, and to one more than the page has. */
    private void limitToPage(Sql sql, String key) {
        if (cursor != null) {
            sql.where(sort.after(key), cursor.key(), cursor.key(), cursor.id());
        }
        sql.add(sort.orderBy(key, "p.id")).add(limit());
    }

    private String limit() {
        return " LIMIT " + (filter.limit() + 1);
    }
}
