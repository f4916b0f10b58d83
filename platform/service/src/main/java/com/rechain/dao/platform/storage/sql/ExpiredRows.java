package com.rechain.dao.platform.storage.sql;

import io.agroal.api.AgroalDataSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;

/**
 * Deletes expired rows in small steps, each in its own transaction. So locks are short, and the
 * replica does not fall behind.
 */
@ApplicationScoped
public class ExpiredRows {
    private static final int ROWS_PER_STEP = 2_000;
    // A step ends at an instant, not after a number of rows, because a sharded schema counts rows
    // per shard.
    private static final String END_OF_STEP =
            "SELECT %2$s FROM %1$s WHERE %2$s < ? ORDER BY %2$s LIMIT 1 OFFSET "
                    + (ROWS_PER_STEP - 1);
    // The hint makes each shard commit its own rows. Only Vitess reads it; for other databases it
    // is a comment.
    private static final String DELETE =
            "DELETE /*vt+ MULTI_SHARD_AUTOCOMMIT=1 */ FROM %1$s WHERE %2$s %3$s ?";

    private final AgroalDataSource primary;
    private final Clock clock;

    protected ExpiredRows(AgroalDataSource primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Deletes all rows that are older than {@code kept}.
     *
     * @param column the column with the age of a row; an index must begin with it
     * @param kept how long rows are kept
     * @return the number of deleted rows
     */
    public long delete(String table, String column, Duration kept) throws SQLException {
        LocalDateTime cutoff = Columns.dateTime(clock.instant().minus(kept));
        long deleted = 0;
        try (Connection connection = primary.getConnection();
                PreparedStatement end =
                        connection.prepareStatement(END_OF_STEP.formatted(table, column))) {
            end.setObject(1, cutoff);
            while (true) {
                try (ResultSet row = end.executeQuery()) {
                    if (!row.next()) {
                        return deleted + delete(connection, table, column, "<", cutoff);
                    }
                    LocalDateTime until = row.getObject(1, LocalDateTime.class);
                    deleted += delete(connection, table, column, "<=", until);
                }
            }
        }
    }

    private static int delete(
            Connection connection, String table, String column, String until, LocalDateTime instant)
            throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement(DELETE.formatted(table, column, until))) {
            delete.setObject(1, instant);
            return delete.executeUpdate();
        }
    }
}
