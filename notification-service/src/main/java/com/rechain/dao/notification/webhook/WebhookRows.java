package com.rechain.dao.notification.webhook;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** SQL for the {@code webhook} table. */
final class WebhookRows {
    private static final String COLUMNS =
            "SELECT id, space_id, url, format, locale, events, active, gone, version, created_by, created_at FROM webhook";
    private static final String ADD =
            """
            INSERT INTO webhook (id, space_id, url, events, active, version, created_by, created_at, format, locale,
                chat_url)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String CHANGE =
            """
            UPDATE webhook SET url = ?, events = ?, active = ?, format = ?, locale = ?, gone = ?,
                chat_url = CASE WHEN ? THEN COALESCE(?, chat_url) END, held_until = CASE WHEN ? THEN held_until END,
                version = version + 1
            WHERE id = ? AND version = ?\
            """;
    private static final String PAUSE =
            """
            UPDATE webhook SET active = FALSE, version = version + 1
            WHERE space_id = ? AND created_by = ? AND active = TRUE\
            """;
    private static final String SWITCH_OFF =
            "UPDATE webhook SET active = FALSE, gone = TRUE, version = version + 1 WHERE id = ? AND version = ?";
    private static final String HOLD =
            "UPDATE webhook SET held_until = ? WHERE id = ? AND version = ? AND (held_until IS NULL OR held_until < ?)";
    private static final String REMOVE = "DELETE FROM webhook WHERE space_id = ? AND id = ?";
    private static final String REMOVE_DELIVERIES =
            "DELETE FROM webhook_delivery WHERE webhook_id = ?";

    private WebhookRows() {}

    static List<WebhookView> listOfSpace(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(COLUMNS)
                .where("space_id = ?", spaceId)
                .add(" ORDER BY id")
                .list(connection, WebhookRows::webhook);
    }

    static Optional<WebhookView> find(Connection connection, UUID spaceId, UUID id)
            throws SQLException {
        return Sql.of(COLUMNS)
                .where("space_id = ?", spaceId)
                .where("id = ?", id)
                .first(connection, WebhookRows::webhook);
    }

    static int add(Connection connection, WebhookView webhook, @Nullable String chatUrl)
            throws SQLException {
        return Sql.of(ADD, webhook.id(), webhook.spaceId(), webhook.url(), text(webhook.events()))
                .with(webhook.active(), webhook.version(), webhook.createdBy(), webhook.createdAt())
                .with(webhook.format(), webhook.locale(), chatUrl)
                .update(connection);
    }

    /**
     * Stores the next version. Returns false if the webhook has changed meanwhile.
     *
     * @param chatUrl the new secret URL; with null, a chat keeps its URL and any Retry-After pause
     */
    static boolean change(Connection connection, WebhookView webhook, @Nullable String chatUrl)
            throws SQLException {
        boolean isChat = webhook.format().isChat();
        return Sql.of(CHANGE, webhook.url(), text(webhook.events()), webhook.active())
                        .with(webhook.format(), webhook.locale(), webhook.gone())
                        .with(isChat, chatUrl, isChat && chatUrl == null)
                        .with(webhook.id(), webhook.version() - 1)
                        .update(connection)
                == 1;
    }

    static int pause(Connection connection, UUID spaceId, UUID createdBy) throws SQLException {
        return Sql.of(PAUSE, spaceId, createdBy).update(connection);
    }

    static int switchOff(Connection connection, UUID id, long version) throws SQLException {
        return Sql.of(SWITCH_OFF, id, version).update(connection);
    }

    static int delayDeliveries(Connection connection, UUID id, long version, Instant until)
            throws SQLException {
        return Sql.of(HOLD, until, id, version, until).update(connection);
    }

    static boolean remove(Connection connection, UUID spaceId, UUID id) throws SQLException {
        boolean removed = Sql.of(REMOVE, spaceId, id).update(connection) == 1;
        if (removed) {
            Sql.of(REMOVE_DELIVERIES, id).update(connection);
        }
        return removed;
    }

    private static String text(List<String> events) {
        return String.join(",", new TreeSet<>(events));
    }

    private static WebhookView webhook(ResultSet row) throws SQLException {
        return new WebhookView(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                row.getString("url"),
                WebhookFormat.valueOf(row.getString("format")),
                row.getString("locale"),
                List.of(row.getString("events").split(",", -1)),
                row.getBoolean("active"),
                row.getBoolean("gone"),
                row.getLong("version"),
                Columns.id(row, "created_by"),
                Columns.instant(row, "created_at"));
    }
}
