package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.backing.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * Runs SQL on one database. Ids and instants are bound as the services store them, and every
 * failure is a {@link Failure}.
 */
public final class Sql {
    private final Opener opener;
    private final boolean closes;

    /** Opens a connection. */
    public interface Opener {
        Connection open() throws SQLException;
    }

    /** Converts a row. */
    public interface RowMapper<T> {
        T of(ResultSet row) throws SQLException;
    }

    /** A callback for a row or a statement that may throw {@link SQLException}. */
    public interface Action<T> {
        void accept(T subject) throws SQLException;
    }

    /** The database cannot be reached, or has refused a statement. */
    public static final class Failure extends IllegalStateException {
        Failure(SQLException cause) {
            super("Failed to run SQL: " + cause.getMessage(), cause);
        }
    }

    private Sql(Opener opener, boolean closes) {
        this.opener = opener;
        this.closes = closes;
    }

    /** Uses a connection that the caller closes. */
    public static Sql on(Connection connection) {
        return new Sql(() -> connection, false);
    }

    /** Connects as the administrator for each statement. */
    public static Sql on(Database database) {
        return opening(database::connect);
    }

    /** Opens and closes a connection for each statement. */
    public static Sql opening(Opener opener) {
        return new Sql(opener, true);
    }

    public void execute(String... statements) {
        List.of(statements).forEach(this::update);
    }

    public void update(String sql, Object... values) {
        run(sql, List.of(values), PreparedStatement::execute);
    }

    public <T> List<T> list(String sql, RowMapper<T> column, Object... values) {
        List<T> all = new ArrayList<>();
        run(sql, List.of(values), select -> read(select, row -> all.add(column.of(row))));
        return all;
    }

    /** The first column of the first row; 0 if there is no row. */
    public long queryLong(String sql, Object... values) {
        return list(sql, row -> row.getLong(1), values).stream().findFirst().orElse(0L);
    }

    /** The most connections that the server has had at once since its status was flushed. */
    public long maxUsedConnections() {
        return list("SHOW GLOBAL STATUS LIKE 'Max_used_connections'", row -> row.getLong(2))
                .getFirst();
    }

    /** The first column of all rows. */
    public List<String> queryStrings(String sql, Object... values) {
        return list(sql, row -> row.getString(1), values);
    }

    public void forEachRow(String sql, Action<ResultSet> reader) {
        forEachRow(sql, List.of(), reader);
    }

    /** Streams the rows to the reader, so that large results need not fit in memory. */
    public void forEachRow(String sql, Collection<?> values, Action<ResultSet> reader) {
        run(
                sql,
                values,
                select -> {
                    select.setFetchSize(Integer.MIN_VALUE);
                    read(select, reader);
                });
    }

    /** Like {@link #forEachRow}, for a query with {@code IN %s}. */
    public void forEachRowIn(String sql, Collection<UUID> ids, Action<ResultSet> reader) {
        forEachRow(sql.formatted("(" + "?,".repeat(ids.size() - 1) + "?)"), ids, reader);
    }

    private void run(String sql, Collection<?> values, Action<PreparedStatement> action) {
        try (Connection own = closes ? opener.open() : null;
                PreparedStatement statement =
                        (own == null ? opener.open() : own).prepareStatement(sql)) {
            int index = 1;
            for (Object value : values) {
                statement.setObject(index++, stored(value));
            }
            action.accept(statement);
        } catch (SQLException e) {
            throw new Failure(e);
        }
    }

    private static void read(PreparedStatement select, Action<ResultSet> reader)
            throws SQLException {
        try (ResultSet row = select.executeQuery()) {
            while (row.next()) {
                reader.accept(row);
            }
        }
    }

    private static Object stored(Object value) {
        return switch (value) {
            case UUID id -> HexFormat.of().parseHex(id.toString().replace("-", ""));
            case Instant time -> LocalDateTime.ofInstant(time, ZoneOffset.UTC);
            default -> value;
        };
    }
}
