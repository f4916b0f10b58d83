package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Counts the members of public spaces in the background, so that the directory can read stored
 * counts.
 */
@ApplicationScoped
public class SpaceSizes {
    private static final Duration MAX_INTERVAL = Duration.ofHours(6);
    private static final String DUE =
            """
            SELECT s.id FROM space s LEFT JOIN space_listing l ON l.space_id = s.id
            WHERE s.visibility = 'PUBLIC' AND s.status = 'ACTIVE' AND (l.recount_at IS NULL OR l.recount_at <= ?)
            ORDER BY l.recount_at, s.id DESC LIMIT 50\
            """;
    private static final String MEMBERS =
            """
            SELECT s.created_at, s.token_contract IS NOT NULL,
                (SELECT COUNT(*) FROM membership m WHERE m.space_id = s.id AND m.state = 'ACTIVE')
            FROM space s WHERE s.id = ?\
            """;

    // Counts members who joined by their own choice, because admins can add people without asking.
    // The second parameter skips that check for spaces whose ledger does not record joins.
    private static final String COUNT_VOLUNTARY_MEMBERS =
            """
            SELECT COUNT(*)
            FROM (SELECT space_id, account_id FROM membership WHERE space_id = ? AND state = 'ACTIVE' LIMIT 10000) m
            STRAIGHT_JOIN account a ON a.id = m.account_id
            WHERE a.status = 'ACTIVE' AND (a.email_verified_at IS NOT NULL OR a.wallet_address IS NOT NULL) AND (?
                OR EXISTS (SELECT 1 FROM weight_checkpoint w
                    WHERE w.space_id = m.space_id AND w.account_id = m.account_id AND w.source IN ('FOUNDED', 'JOINED'))
                OR EXISTS (SELECT 1 FROM invitation i FORCE INDEX (ix_invitation_answered_by)
                    WHERE i.answered_by = m.account_id AND i.space_id = m.space_id AND i.state = 'ACCEPTED'))\
            """;
    private static final String STORE =
            """
            INSERT INTO space_listing (space_id, members, joined_members, recount_at) VALUES (?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE members = ?, joined_members = ?, recount_at = ?\
            """;

    private final Primary primary;
    private final Clock clock;
    private final SpaceKinds kinds;

    SpaceSizes(Primary primary, Clock clock, SpaceKinds kinds) {
        this.primary = primary;
        this.clock = clock;
        this.kinds = kinds;
    }

    private record Size(Instant createdAt, SpaceKind kind, int members) {}

    @Scheduled(
            every = "1m",
            delayed = "1m",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void countDue() {
        Sql.of(DUE, clock.instant()).ids(primary).forEach(this::recount);
    }

    /** Stores the member counts of a space. Recounts after a tenth of its age, 6 h at most. */
    public void recount(UUID spaceId) {
        primary.call(connection -> store(connection, spaceId, clock.instant()));
    }

    private int store(Connection connection, UUID id, Instant now) throws SQLException {
        Size size =
                Sql.of(MEMBERS, id)
                        .first(
                                connection,
                                row ->
                                        new Size(
                                                Columns.instant(row, 1),
                                                SpaceKinds.of(row.getBoolean(2)),
                                                row.getInt(3)))
                        .orElseThrow();
        int joined =
                Sql.of(COUNT_VOLUNTARY_MEMBERS)
                        .with(id, !kinds.policy(size.kind()).recordsJoinsInLedger())
                        .first(connection, row -> row.getInt(1))
                        .orElseThrow();
        Duration interval = Duration.between(size.createdAt(), now).dividedBy(10);
        Instant recountAt =
                now.plus(interval.compareTo(MAX_INTERVAL) < 0 ? interval : MAX_INTERVAL);
        return Sql.of(STORE, id, size.members(), joined, recountAt)
                .with(size.members(), joined, recountAt)
                .update(connection);
    }
}
