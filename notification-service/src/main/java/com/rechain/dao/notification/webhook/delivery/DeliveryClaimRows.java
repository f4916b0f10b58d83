package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.webhook.WebhookFormat;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The SQL that leases due webhook deliveries to this instance. */
final class DeliveryClaimRows {
    private static final String DUE =
            """
            SELECT id FROM webhook_delivery WHERE due_at <= ? ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED\
            """;
    private static final String ANY_DUE = "SELECT 1 FROM webhook_delivery WHERE due_at <= ?";
    private static final String CLAIM =
            "UPDATE webhook_delivery SET due_at = ?, tries = tries + 1 WHERE id = ?";
    private static final String BEGIN =
            "INSERT INTO webhook_attempt (delivery_id, attempt, started_at) VALUES (?, ?, ?)";
    private static final String POSTPONE = "UPDATE webhook_delivery SET due_at = ? WHERE id = ?";
    private static final String FIND =
            """
            SELECT d.id, d.space_id, d.webhook_id, d.body, d.tries, COALESCE(w.chat_url, w.url) AS url, w.version,
                w.format, w.locale, w.active, w.held_until,
                (SELECT COALESCE(MAX(a.attempt), 0) FROM webhook_attempt a WHERE a.delivery_id = d.id) AS attempt
            FROM webhook_delivery d JOIN webhook w ON w.id = d.webhook_id
            WHERE d.id = ?\
            """;

    private DeliveryClaimRows() {}

    /** Builds a query that returns a row if any delivery is due. */
    static List<Sql> anyDue(Instant now) {
        return List.of(Sql.of(ANY_DUE, now));
    }

    /**
     * Leases due deliveries, and records the start of an attempt for each. A delivery to a chat
     * that has responded with Retry-After is postponed instead.
     */
    static List<ClaimedDelivery> claim(
            Connection connection, Instant now, Instant leaseEnd, int limit) throws SQLException {
        List<ClaimedDelivery> claimed = new ArrayList<>();
        for (UUID id : Sql.of(DUE, now, limit).ids(connection)) {
            Optional<ClaimedDelivery> found =
                    Sql.of(FIND, id).first(connection, row -> nextTry(row, leaseEnd));
            Optional<Instant> pausedUntil =
                    found.map(one -> one.target().heldUntil()).filter(now::isBefore);
            if (found.isPresent() && pausedUntil.isEmpty()) {
                Sql.of(CLAIM, leaseEnd, id).update(connection);
                Sql.of(BEGIN, id, found.get().attempt(), now).update(connection);
                claimed.add(found.get());
            } else {
                // A delivery whose webhook was removed is never due again.
                Sql.of(POSTPONE, pausedUntil.orElse(null), id).update(connection);
            }
        }
        return claimed;
    }

    private static ClaimedDelivery nextTry(ResultSet row, Instant leaseEnd) throws SQLException {
        return new ClaimedDelivery(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                new ClaimedDelivery.Target(
                        Columns.id(row, "webhook_id"),
                        row.getLong("version"),
                        row.getString("url"),
                        WebhookFormat.valueOf(row.getString("format")),
                        Language.of(row.getString("locale")),
                        row.getBoolean("active"),
                        Columns.instantOrNull(row, "held_until")),
                row.getString("body"),
                row.getInt("tries") + 1,
                row.getInt("attempt") + 1,
                leaseEnd);
    }
}
