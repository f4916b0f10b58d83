package com.rechain.dao.perf.queries;

import com.rechain.dao.perf.queries.QueryPlan.Step;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gets a statement's plan and runs the statement, in a transaction that is rolled back. */
final class StatementRun {
    private static final int MAX_SECONDS = 60;

    private final Connection connection;
    private final String explain;

    StatementRun(Connection connection) throws SQLException {
        this.connection = connection;
        connection.setAutoCommit(false);
        // MariaDB lists partitions only on request; MySQL always does and rejects the keyword.
        explain =
                connection.getMetaData().getDatabaseProductVersion().contains("MariaDB")
                        ? "EXPLAIN PARTITIONS "
                        : "EXPLAIN FORMAT=TRADITIONAL ";
    }

    /**
     * The result of a statement.
     *
     * @param examined rows that the storage engine read
     * @param found rows that were returned or changed
     */
    record Outcome(QueryPlan plan, long examined, long found, double millis) {
        double perRow() {
            return (double) examined / Math.max(1, found);
        }
    }

    Outcome run(RecordedStatement statement, List<@Nullable Object> values) throws SQLException {
        try {
            QueryPlan plan = plan(statement, values);
            long before = rowsExamined();
            long overhead = rowsExamined() - before;
            long start = rowsExamined();
            long started = System.nanoTime();
            long found = executeAndCountRows(statement.sql(), values);
            double millis = (System.nanoTime() - started) / 1e6;
            return new Outcome(plan, Math.max(0, rowsExamined() - start - overhead), found, millis);
        } finally {
            connection.rollback();
        }
    }

    /** Has the server only parse a statement, for inserts that would need new rows to run. */
    void prepare(RecordedStatement recorded) throws SQLException {
        try (PreparedStatement text = connection.prepareStatement("SET @tried = ?");
                Statement server = connection.createStatement()) {
            text.setString(1, recorded.sql());
            text.execute();
            server.execute("PREPARE tried FROM @tried");
            server.execute("DEALLOCATE PREPARE tried");
        }
    }

    private QueryPlan plan(RecordedStatement statement, List<@Nullable Object> values)
            throws SQLException {
        List<Step> steps = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(explain + statement.sql())) {
            bind(select, values);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    steps.add(
                            new Step(
                                    text(row, "table"),
                                    text(row, "type"),
                                    text(row, "key"),
                                    text(row, "partitions"),
                                    text(row, "Extra")));
                }
            }
        }
        return new QueryPlan(steps, Placeholders.tables(statement.sql()));
    }

    private long executeAndCountRows(String sql, List<@Nullable Object> values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setQueryTimeout(MAX_SECONDS);
            bind(statement, values);
            if (!statement.execute()) {
                return statement.getUpdateCount();
            }
            long rows = 0;
            try (ResultSet row = statement.getResultSet()) {
                while (row.next()) {
                    rows++;
                }
            }
            return rows;
        }
    }

    private long rowsExamined() throws SQLException {
        long sum = 0;
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("SHOW SESSION STATUS LIKE 'Handler_read%'")) {
            while (row.next()) {
                sum += row.getLong(2);
            }
        }
        return sum;
    }

    private static void bind(PreparedStatement statement, List<@Nullable Object> values)
            throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            statement.setObject(i + 1, values.get(i));
        }
    }

    private static String text(ResultSet row, String column) throws SQLException {
        String text = row.getString(column);
        return text == null ? "" : text;
    }
}
