package com.rechain.dao.notification.news.preference;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores who has notifications waiting for a daily summary, and when it is due. A new row is
 * "unplanned": its {@code due_at} is when the wait began, until the real time is computed.
 */
@ApplicationScoped
public class DailySummaries {
    private static final String ADD =
            "INSERT IGNORE INTO summary (account_id, due_at, planned) VALUES ";
    private static final String VALUES = "(?, ?, FALSE)";
    private static final String UNPLANNED =
            """
            SELECT summary.account_id, summary.due_at, preference_set.summary_hour
            FROM summary LEFT JOIN preference_set ON preference_set.account_id = summary.account_id
            WHERE summary.planned = FALSE ORDER BY summary.due_at LIMIT ?\
            """;
    private static final String PLAN =
            "UPDATE summary SET due_at = ?, planned = TRUE WHERE planned = FALSE AND account_id IN ";
    private static final String PLAN_AGAIN =
            "UPDATE summary SET due_at = ?, planned = FALSE WHERE account_id = ?";
    private static final String DUE =
            """
            SELECT account_id FROM summary WHERE planned = TRUE AND due_at <= ?
            ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED\
            """;
    private static final String ANY_DUE =
            "SELECT 1 FROM summary WHERE planned = FALSE OR (planned = TRUE AND due_at <= ?)";
    private static final String REMOVE = "DELETE FROM summary WHERE account_id IN ";

    private final Primary primary;
    private final Clock clock;

    DailySummaries(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * A person whose notifications wait for a summary.
     *
     * @param hour the summary hour that the person has chosen; null for the default
     */
    public record UnplannedSummary(UUID accountId, Instant since, @Nullable Integer hour) {}

    /**
     * Records that these people have notifications waiting. Pass the ids sorted, and call this
     * before storing the notifications, so that no summary is released in between.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void markWaiting(Collection<UUID> accountIds) {
        if (accountIds.isEmpty()) {
            return;
        }
        Instant now = clock.instant();
        Sql insert = Sql.of(ADD);
        String separator = "";
        for (UUID accountId : accountIds) {
            insert.add(separator).add(VALUES, accountId, now);
            separator = ", ";
        }
        insert.update(primary);
    }

    /** Reschedules a person's summary, after the person has chosen another hour. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void planAgain(UUID accountId) {
        Instant now = clock.instant();
        Sql.of(PLAN_AGAIN, now, accountId).update(primary);
    }

    /**
     * Claims people whose summaries are due. The caller must release their waiting notifications in
     * the same transaction.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public List<UUID> takeDue(int limit) {
        Instant now = clock.instant();
        return primary.call(connection -> {
            List<UUID> due = Sql.of(DUE, now, limit).ids(connection);
            if (!due.isEmpty()) {
                Sql.of(REMOVE).inList(due).update(connection);
            }
            return due;
        });
    }

    /** Builds a query that returns a row if any summary is due or not yet scheduled. */
    public static List<Sql> anyDue(Instant now) {
        return List.of(Sql.of(ANY_DUE, now));
    }

    /** The people whose summaries are not planned yet. */
    public List<UnplannedSummary> unplanned(int limit) {
        return Sql.of(UNPLANNED, limit).list(primary, DailySummaries::waiting);
    }

    public void plan(Instant dueAt, Collection<UUID> accountIds) {
        Sql.of(PLAN, dueAt).inList(accountIds).update(primary);
    }

    private static UnplannedSummary waiting(ResultSet row) throws SQLException {
        return new UnplannedSummary(
                Columns.id(row, 1),
                Columns.instant(row, 2),
                Columns.integerOrNull(row, "summary_hour"));
    }
}
