package com.rechain.dao.perf.seed.rows;

import java.math.BigInteger;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Collects rows of a table into INSERT statements of about 512 KiB. MariaDB and MySQL parse
 * literals faster than the driver binds values, and unlike LOAD DATA this needs no file permission.
 */
final class RowWriter implements AutoCloseable {
    private static final int FLUSH_LENGTH = 512 * 1024;
    private static final HexFormat HEX = HexFormat.of();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("''yyyy-MM-dd HH:mm:ss.SSSSSS''");

    private final RowSink sink;
    private final String table;
    private final String head;
    private final StringBuilder sql = new StringBuilder(FLUSH_LENGTH + 16_384);
    private final List<RowWriter> parents = new ArrayList<>();
    private int rows;
    private boolean first = true;

    RowWriter(RowSink sink, String table, String columns) {
        this(sink, "INSERT", table, columns);
    }

    RowWriter(RowSink sink, String verb, String table, String columns) {
        this.sink = sink;
        this.table = table;
        head = verb + " INTO " + table + " (" + columns + ") VALUES ";
        sql.append(head);
    }

    /** Ensures that the rows of {@code parent} are inserted before this writer's rows. */
    RowWriter after(RowWriter parent) {
        parents.add(parent);
        return this;
    }

    /** Starts a row. Its values follow in the order of the columns. */
    RowWriter row() {
        sql.append(rows == 0 ? "(" : ",(");
        first = true;
        return this;
    }

    void end() throws SQLException {
        sql.append(')');
        rows++;
        if (sql.length() >= FLUSH_LENGTH) {
            flush();
        }
    }

    RowWriter id(UUID id) {
        return hex(
                HEX.toHexDigits(id.getMostSignificantBits())
                        + HEX.toHexDigits(id.getLeastSignificantBits()));
    }

    RowWriter bytes(byte[] bytes) {
        return hex(HEX.formatHex(bytes));
    }

    /** Writes bytes given as hexadecimal digits. */
    RowWriter hex(@Nullable String digits) {
        if (digits == null) {
            return nullValue();
        }
        separate().append("x'").append(digits).append('\'');
        return this;
    }

    RowWriter text(@Nullable String text) {
        if (text == null) {
            return nullValue();
        }
        String escaped = text.replace("\\", "\\\\").replace("'", "''");
        separate().append('\'').append(escaped).append('\'');
        return this;
    }

    RowWriter number(long number) {
        separate().append(number);
        return this;
    }

    RowWriter number(BigInteger number) {
        separate().append(number);
        return this;
    }

    RowWriter time(@Nullable Instant time) {
        if (time == null) {
            return nullValue();
        }
        TIME.formatTo(LocalDateTime.ofInstant(time, ZoneOffset.UTC), separate());
        return this;
    }

    RowWriter nullValue() {
        separate().append("NULL");
        return this;
    }

    /** Writes SQL as it is: one expression, or several with commas between them. */
    RowWriter expressions(String text) {
        separate().append(text);
        return this;
    }

    void flush() throws SQLException {
        if (rows > 0) {
            for (RowWriter parent : parents) {
                parent.flush();
            }
            sink.insert(table, sql, rows);
            sql.setLength(head.length());
            rows = 0;
        }
    }

    @Override
    public void close() throws SQLException {
        flush();
    }

    private StringBuilder separate() {
        if (!first) {
            sql.append(',');
        }
        first = false;
        return sql;
    }
}
