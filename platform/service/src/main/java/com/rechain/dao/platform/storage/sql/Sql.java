package com.rechain.dao.platform.storage.sql;

import com.rechain.dao.platform.id.Ids;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A statement with its parameters, for reads and writes that need no entity. Parameters can be ids,
 * instants, whole numbers of any size, enums, null, and everything that the driver knows.
 *
 * <p>A statement runs on a connection, or on the {@link Primary} as {@link Primary#call} describes.
 *
 * <p>For statements that run many thousand times a second, prepare them once per batch and use
 * {@link Columns}.
 */
public final class Sql {
    private final StringBuilder text;
    private final List<@Nullable Object> parameters = new ArrayList<>();
    private boolean hasConditions;

    private Sql(String text) {
        this.text = new StringBuilder(text);
    }

    /** The statement {@code text}, or its beginning. */
    public static Sql of(String text) {
        return new Sql(text);
    }

    /** The statement {@code text}, or its beginning, with the values for its question marks. */
    public static Sql of(String text, @Nullable Object... values) {
        return new Sql(text).with(values);
    }

    /** Adds the values for the next question marks. */
    public Sql with(@Nullable Object... values) {
        Collections.addAll(parameters, values);
        return this;
    }

    /** Adds text, and the values for its question marks. */
    public Sql add(String part, @Nullable Object... values) {
        text.append(part);
        return with(values);
    }

    /** Adds another statement or part with its parameters. */
    public Sql add(Sql part) {
        text.append(part.text);
        parameters.addAll(part.parameters);
        return this;
    }

    /** Adds a condition. All conditions must hold. */
    public Sql where(String condition, @Nullable Object... values) {
        text.append(hasConditions ? " AND " : " WHERE ");
        hasConditions = true;
        return add(condition, values);
    }

    /** Adds the list that follows {@code IN}. {@code values} must not be empty. */
    public Sql inList(Collection<?> values) {
        return inList(values.toArray());
    }

    public Sql inList(Object[] values) {
        return add(marks(values.length), values);
    }

    /** All rows, in the order of the database. */
    public <T> List<T> list(Connection connection, SqlFunction<ResultSet, T> mapper)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection)) {
            return read(statement.executeQuery(), mapper);
        }
    }

    public <T> List<T> list(Primary primary, SqlFunction<ResultSet, T> mapper) {
        return primary.call(connection -> list(connection, mapper));
    }

    private static <T> List<T> read(ResultSet result, SqlFunction<ResultSet, T> mapper)
            throws SQLException {
        try (ResultSet row = result) {
            List<T> rows = new ArrayList<>();
            while (row.next()) {
                rows.add(mapper.apply(row));
            }
            return rows;
        }
    }

    /** The ids in the first column of all rows. */
    public List<UUID> ids(Connection connection) throws SQLException {
        return list(connection, row -> Columns.id(row, 1));
    }

    public List<UUID> ids(Primary primary) {
        return primary.call(connection -> ids(connection));
    }

    /** Takes the rows of {@link #forEach}. */
    public interface RowHandler {
        void handle(ResultSet row) throws SQLException;
    }

    /** Passes each row to {@code handler}, without building a list. */
    public void forEach(Connection connection, RowHandler handler) throws SQLException {
        try (PreparedStatement statement = prepare(connection);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                handler.handle(row);
            }
        }
    }

    public <T> Optional<T> first(Connection connection, SqlFunction<ResultSet, T> mapper)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection);
                ResultSet row = statement.executeQuery()) {
            return row.next() ? Optional.of(mapper.apply(row)) : Optional.empty();
        }
    }

    public <T> Optional<T> first(Primary primary, SqlFunction<ResultSet, T> mapper) {
        return primary.call(connection -> first(connection, mapper));
    }

    /** Whether the query finds a row. */
    public boolean exists(Connection connection) throws SQLException {
        return first(connection, _ -> true).isPresent();
    }

    public boolean exists(Primary primary) {
        return primary.call(connection -> exists(connection));
    }

    /** Runs an INSERT, UPDATE or DELETE. Returns the number of affected rows. */
    public int update(Connection connection) throws SQLException {
        try (PreparedStatement statement = prepare(connection)) {
            return statement.executeUpdate();
        }
    }

    public int update(Primary primary) {
        return primary.call(connection -> update(connection));
    }

    /**
     * Sends statements in one round trip, and stops at the first failure. The connection must have
     * {@code allowMultiQueries}.
     *
     * @return the number of rows that each affected
     */
    public static int[] updateAll(Connection connection, List<Sql> statements) throws SQLException {
        int[] affected = new int[statements.size()];
        try (PreparedStatement all = joined(statements, ";\n").prepare(connection)) {
            all.execute();
            for (int i = 0; i < affected.length; i++, all.getMoreResults()) {
                affected[i] = all.getUpdateCount();
            }
        }
        return affected;
    }

    /** Like {@link #list}, but the same round trip first runs {@code before}, a non-query. */
    public <T> List<T> listAfter(
            Sql before, Connection connection, SqlFunction<ResultSet, T> mapper)
            throws SQLException {
        try (PreparedStatement both = joined(List.of(before, this), ";\n").prepare(connection)) {
            both.execute();
            both.getMoreResults();
            return read(both.getResultSet(), mapper);
        }
    }

    public static Sql joined(List<Sql> parts, String separator) {
        Sql all = Sql.of("");
        for (int i = 0; i < parts.size(); i++) {
            all.add(i == 0 ? "" : separator).add(parts.get(i));
        }
        return all;
    }

    /** Adds the rows of an {@code INSERT}, each with the values that {@code columns} gives. */
    public <T> Sql rows(Collection<T> rows, Function<T, List<@Nullable Object>> columns) {
        String separator = "";
        for (T row : rows) {
            List<@Nullable Object> values = columns.apply(row);
            text.append(separator).append(marks(values.size()));
            parameters.addAll(values);
            separator = ", ";
        }
        return this;
    }

    /** The values of one of the {@link #rows}. */
    public static List<@Nullable Object> row(@Nullable Object... values) {
        return Arrays.asList(values);
    }

    /** {@code count} question marks in parentheses, for an {@code IN} list. */
    public static String marks(int count) {
        return "(" + "?, ".repeat(count - 1) + "?)";
    }

    private PreparedStatement prepare(Connection connection) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(text.toString());
        try {
            for (int i = 0; i < parameters.size(); i++) {
                statement.setObject(i + 1, forDriver(parameters.get(i)));
            }
            return statement;
        } catch (SQLException e) {
            statement.close();
            throw e;
        }
    }

    private static @Nullable Object forDriver(@Nullable Object value) {
        return switch (value) {
            case UUID id -> Ids.toBytes(id);
            case Instant instant -> Columns.dateTime(instant);
            case BigInteger number -> new BigDecimal(number);
            case Enum<?> constant -> constant.name();
            case null -> null;
            default -> value;
        };
    }
}
