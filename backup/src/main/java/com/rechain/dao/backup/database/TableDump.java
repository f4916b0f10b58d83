package com.rechain.dao.backup.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Writes a table as SQL: its definition and its rows. Reads the rows as a stream. */
final class TableDump {
    /** Begins every dump, so that other SQL clients load it with the right settings too. */
    static final String SESSION_SETTINGS =
            "SET NAMES utf8mb4, SESSION sql_mode = 'NO_AUTO_VALUE_ON_ZERO', SESSION time_zone ="
                    + " '+00:00', SESSION foreign_key_checks = 0, SESSION unique_checks = 0;\n";

    /**
     * Tables whose rows are left out. Access tokens last only ten minutes, so their signing keys
     * need no backup; user-service creates a new key.
     */
    private static final Set<String> WITHOUT_ROWS = Set.of("signing_key");

    private static final String COLUMNS =
            """
            SELECT column_name FROM information_schema.columns
            WHERE table_schema = DATABASE() AND table_name = ? AND COALESCE(generation_expression, '') = ''
            ORDER BY ordinal_position\
            """;

    private final Connection connection;
    private final String table;

    TableDump(Connection connection, String table) {
        this.connection = connection;
        this.table = table;
    }

    void write(OutputStream out, SchemaSnapshot.LeadingRows ahead)
            throws SQLException, IOException {
        try (Statement sql = connection.createStatement()) {
            // Going back to the savepoint releases the lock on the definition of the table.
            // Otherwise a migration, and all requests behind it, would wait for the whole backup.
            sql.execute("SAVEPOINT one_table");
            out.write(SESSION_SETTINGS.getBytes(UTF_8));
            out.write((definition(sql) + ";\n").getBytes(UTF_8));
            ahead.writeTo(out);
            if (!WITHOUT_ROWS.contains(table)) {
                writeRows(out);
            }
            sql.execute("ROLLBACK TO SAVEPOINT one_table");
        }
    }

    private String definition(Statement sql) throws SQLException {
        try (ResultSet row =
                sql.executeQuery("SHOW CREATE TABLE " + InsertStatements.quoted(table))) {
            row.next();
            // Safe, because line breaks inside string literals are escaped.
            return row.getString(2).replace('\n', ' ');
        }
    }

    private void writeRows(OutputStream out) throws SQLException, IOException {
        List<String> columns = columns();
        String names = String.join(", ", columns.stream().map(InsertStatements::quoted).toList());
        String select = "SELECT " + names + " FROM " + InsertStatements.quoted(table);
        if (table.equals(SchemaSnapshot.OUTBOX)) {
            select += " ORDER BY sequence";
        }
        try (Statement sql =
                        connection.createStatement(
                                ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
                InsertStatements inserts = new InsertStatements(out, table, columns)) {
            // This fetch size makes the driver stream the rows instead of loading them all.
            sql.setFetchSize(Integer.MIN_VALUE);
            try (ResultSet rows = sql.executeQuery(select)) {
                List<SqlLiterals.LiteralKind> forms = forms(rows.getMetaData());
                while (rows.next()) {
                    inserts.add(values(rows, forms));
                }
            }
        }
    }

    private static List<InsertStatements.Value> values(
            ResultSet row, List<SqlLiterals.LiteralKind> forms) throws SQLException {
        List<InsertStatements.Value> values = new ArrayList<>(forms.size());
        for (int column = 0; column < forms.size(); column++) {
            byte[] value = row.getBytes(column + 1);
            SqlLiterals.LiteralKind form = forms.get(column);
            values.add(out -> SqlLiterals.write(value, form, out));
        }
        return values;
    }

    /**
     * The writable columns. The outbox's {@code sequence} is left out, so that its rows get new
     * numbers after those of the events taken from Kafka.
     */
    private List<String> columns() throws SQLException {
        List<String> columns = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(COLUMNS)) {
            select.setString(1, table);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    columns.add(rows.getString(1));
                }
            }
        }
        if (table.equals(SchemaSnapshot.OUTBOX)) {
            columns.remove("sequence");
        }
        return columns;
    }

    private static List<SqlLiterals.LiteralKind> forms(ResultSetMetaData columns)
            throws SQLException {
        List<SqlLiterals.LiteralKind> forms = new ArrayList<>();
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            forms.add(SqlLiterals.LiteralKind.of(columns.getColumnType(column)));
        }
        return forms;
    }
}
