package com.rechain.dao.platform.storage.sql;

import com.rechain.dao.platform.id.Ids;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts between our types and columns: ids are {@code BINARY(16)}, instants are {@code
 * DATETIME(6)} in UTC, and weights are {@code DECIMAL} without a fraction. Finding a column by its
 * index is faster than by its name.
 */
public final class Columns {
    private Columns() {}

    public static void set(PreparedStatement statement, int index, UUID id) throws SQLException {
        statement.setBytes(index, Ids.toBytes(id));
    }

    public static void set(PreparedStatement statement, int index, Instant instant)
            throws SQLException {
        statement.setObject(index, dateTime(instant));
    }

    /**
     * Sets a number that is stored as it is. It is sent as text, so a statement must not calculate
     * with it.
     */
    public static void set(PreparedStatement statement, int index, BigInteger number)
            throws SQLException {
        statement.setString(index, number.toString());
    }

    public static UUID id(ResultSet row, int index) throws SQLException {
        return Ids.fromBytes(row.getBytes(index));
    }

    public static UUID id(ResultSet row, String column) throws SQLException {
        return id(row, row.findColumn(column));
    }

    public static @Nullable UUID idOrNull(ResultSet row, int index) throws SQLException {
        byte[] bytes = row.getBytes(index);
        return bytes == null ? null : Ids.fromBytes(bytes);
    }

    public static @Nullable UUID idOrNull(ResultSet row, String column) throws SQLException {
        return idOrNull(row, row.findColumn(column));
    }

    public static Instant instant(ResultSet row, int index) throws SQLException {
        return row.getObject(index, LocalDateTime.class).toInstant(ZoneOffset.UTC);
    }

    public static Instant instant(ResultSet row, String column) throws SQLException {
        return instant(row, row.findColumn(column));
    }

    public static @Nullable Instant instantOrNull(ResultSet row, int index) throws SQLException {
        LocalDateTime time = row.getObject(index, LocalDateTime.class);
        return time == null ? null : time.toInstant(ZoneOffset.UTC);
    }

    public static @Nullable Instant instantOrNull(ResultSet row, String column)
            throws SQLException {
        return instantOrNull(row, row.findColumn(column));
    }

    /** A {@code DECIMAL} without a fraction. */
    public static BigInteger number(ResultSet row, int index) throws SQLException {
        return row.getBigDecimal(index).toBigIntegerExact();
    }

    public static @Nullable Integer integerOrNull(ResultSet row, String column)
            throws SQLException {
        int value = row.getInt(column);
        return row.wasNull() ? null : value;
    }

    /** {@code instant} as the driver stores it in a {@code DATETIME(6)}. */
    public static LocalDateTime dateTime(Instant instant) {
        return LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
    }
}
