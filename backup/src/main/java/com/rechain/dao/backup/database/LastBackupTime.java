package com.rechain.dao.backup.database;

import com.rechain.dao.services.Schema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Stores the time of the last successful backup in the schema of notification-service, which
 * exports its age as a metric for an alert.
 */
public final class LastBackupTime {
    private static final String UPDATE_TIME =
            "UPDATE installation SET backed_up_at = ? WHERE id = 1";
    private static final int UNKNOWN_COLUMN = 1054;

    private LastBackupTime() {}

    /** Stores the time. Does nothing if the schema is too old to have the column. */
    public static void store(List<SchemaAccess> schemas, Instant moment) throws SQLException {
        for (SchemaAccess schema : schemas) {
            if (schema.schema() == Schema.NOTIFICATIONS) {
                store(schema, moment);
            }
        }
    }

    private static void store(SchemaAccess schema, Instant moment) throws SQLException {
        try (Connection connection = schema.connect();
                PreparedStatement sql = connection.prepareStatement(UPDATE_TIME)) {
            sql.setObject(1, LocalDateTime.ofInstant(moment, ZoneOffset.UTC));
            sql.executeUpdate();
        } catch (SQLException e) {
            if (e.getErrorCode() != UNKNOWN_COLUMN) {
                throw e;
            }
        }
    }
}
