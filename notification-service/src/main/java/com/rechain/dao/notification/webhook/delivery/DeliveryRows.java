package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.webhook.delivery.DeliveryView.AttemptView;
import com.rechain.dao.platform.background.webhook.WebhookResult;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** SQL for webhook deliveries and their attempts. */
final class DeliveryRows {
    private static final String ADD =
            """
            INSERT IGNORE INTO webhook_delivery (id, webhook_id, space_id, event_id, event, body, state, tries, due_at,
                created_at)
            VALUES (?, ?, ?, ?, ?, ?, 'WAITING', 0, ?, ?)\
            """;
    private static final String END_ATTEMPT =
            """
            UPDATE webhook_attempt SET ended_at = ?, result = ?, remark = ?
            WHERE delivery_id = ? AND attempt = ?\
            """;
    private static final String END =
            "UPDATE webhook_delivery SET state = ?, due_at = ? WHERE id = ? AND due_at = ?";
    private static final String AGAIN =
            """
            UPDATE webhook_delivery SET state = 'WAITING', tries = 0, due_at = ?
            WHERE webhook_id = ? AND id = ?\
            """;
    private static final String LIST =
            "SELECT id, event, state, created_at, due_at FROM webhook_delivery FORCE INDEX (ix_webhook_delivery_list)";
    private static final String ATTEMPTS =
            """
            SELECT delivery_id, attempt, started_at, ended_at, result, remark FROM webhook_attempt
            WHERE delivery_id IN \
            """;

    private DeliveryRows() {}

    record NewDelivery(
            UUID id, UUID webhookId, UUID spaceId, UUID eventId, String event, String body) {}

    /** Adds a delivery, unless the webhook has one for this event. */
    static int add(Connection connection, NewDelivery delivery, Instant now) throws SQLException {
        return Sql.of(ADD)
                .with(delivery.id(), delivery.webhookId(), delivery.spaceId(), delivery.eventId())
                .with(delivery.event(), delivery.body(), now, now)
                .update(connection);
    }

    /**
     * Stores the result of an attempt.
     *
     * @param next when it is tried again; null if it is not
     */
    static int end(
            Connection connection,
            ClaimedDelivery delivery,
            WebhookResult result,
            String detail,
            DeliveryState state,
            @Nullable Instant next,
            Instant now)
            throws SQLException {
        String name =
                switch (result) {
                    case WebhookResult.Done _ -> "DONE";
                    case WebhookResult.Unsure _ -> "UNSURE";
                    case WebhookResult.Refused _ -> "REFUSED";
                };
        Sql.of(END_ATTEMPT, now, name, detail, delivery.id(), delivery.attempt())
                .update(connection);
        return Sql.of(END, state, next, delivery.id(), delivery.claimedUntil()).update(connection);
    }

    /** Makes a delivery due now. Returns false if the webhook has no such delivery. */
    static boolean sendAgain(Connection connection, UUID webhookId, UUID id, Instant now)
            throws SQLException {
        return Sql.of(AGAIN, now, webhookId, id).update(connection) == 1;
    }

    /** The deliveries of a webhook, the newest first. */
    static List<DeliveryView> page(
            Connection connection, UUID webhookId, @Nullable UUID before, int limit)
            throws SQLException {
        Sql select = Sql.of(LIST).where("webhook_id = ?", webhookId);
        if (before != null) {
            select.where("id < ?", before);
        }
        List<DeliveryView> rows =
                select.add(" ORDER BY id DESC LIMIT ?", limit)
                        .list(connection, DeliveryRows::delivery);
        if (rows.isEmpty()) {
            return rows;
        }
        Map<UUID, List<AttemptView>> attempts =
                attempts(connection, rows.stream().map(DeliveryView::id).toList());
        return rows.stream()
                .map(row -> row.with(attempts.getOrDefault(row.id(), List.of())))
                .toList();
    }

    private static Map<UUID, List<AttemptView>> attempts(
            Connection connection, Collection<UUID> deliveryIds) throws SQLException {
        Map<UUID, List<AttemptView>> attempts = new HashMap<>();
        Sql.of(ATTEMPTS)
                .inList(deliveryIds)
                .add(" ORDER BY delivery_id, attempt")
                .list(
                        connection,
                        row ->
                                attempts.computeIfAbsent(
                                                Columns.id(row, "delivery_id"),
                                                _ -> new ArrayList<>())
                                        .add(attempt(row)));
        return attempts;
    }

    private static DeliveryView delivery(ResultSet row) throws SQLException {
        return new DeliveryView(
                Columns.id(row, "id"),
                row.getString("event"),
                DeliveryState.valueOf(row.getString("state")),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "due_at"),
                List.of());
    }

    private static AttemptView attempt(ResultSet row) throws SQLException {
        return new AttemptView(
                row.getInt("attempt"),
                Columns.instant(row, "started_at"),
                Columns.instantOrNull(row, "ended_at"),
                row.getString("result"),
                row.getString("remark"));
    }
}
