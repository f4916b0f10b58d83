package com.rechain.dao.backup.database;

import static com.rechain.dao.backup.database.RestoreTables.RENAMED_TRIAL;
import static com.rechain.dao.backup.database.RestoreTables.TRIAL;

import com.rechain.dao.backup.BackupException;
import com.rechain.dao.services.Schema;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * Checks privileges and table definitions before a restore deletes anything, by running each kind
 * of statement on an empty table.
 */
final class RestorePreflight {
    // An upper bound for the bytes that the protocol adds to a statement.
    private static final int PACKET_OVERHEAD = 16;

    // DROP comes first, so that an account without that privilege leaves no table behind.
    private static final List<String> PRIVILEGE_CHECKS =
            List.of(
                    "DROP TABLE IF EXISTS %s, %s".formatted(TRIAL, RENAMED_TRIAL),
                    "CREATE TABLE %s (id INT PRIMARY KEY)".formatted(TRIAL),
                    "INSERT INTO %s VALUES (1)".formatted(TRIAL),
                    "UPDATE %s SET id = 2 WHERE id = 1".formatted(TRIAL),
                    "RENAME TABLE %s TO %s".formatted(TRIAL, RENAMED_TRIAL),
                    "DROP TABLE " + RENAMED_TRIAL);

    private final Schema schema;
    private final Statement sql;

    RestorePreflight(Schema schema, Statement sql) {
        this.schema = schema;
        this.sql = sql;
    }

    /**
     * @throws BackupException if the server refuses something
     */
    void run(SchemaRequirements requirements) throws SQLException {
        requirePacketsOf(requirements.longestStatementBytes() + PACKET_OVERHEAD);
        sql.setEscapeProcessing(false);
        sql.execute(TableDump.SESSION_SETTINGS);
        for (String statement : PRIVILEGE_CHECKS) {
            executeOrFail(statement, "cannot be changed");
        }
        for (Map.Entry<String, String> table : requirements.definitions().entrySet()) {
            executeOrFail(
                    asTrialTable(table.getValue()), "does not take the table " + table.getKey());
            sql.execute("DROP TABLE " + TRIAL);
        }
    }

    /**
     * Rewrites a CREATE TABLE statement for the trial table, without constraint names and
     * references to real tables. Those names must be unique, and the real tables may be of another
     * version.
     */
    private static String asTrialTable(String definition) {
        return RestoreTables.redirected(definition, TRIAL)
                .replaceAll("CONSTRAINT `[^`]+` ", "")
                .replaceAll("REFERENCES `[^`]+`", "REFERENCES " + RENAMED_TRIAL);
    }

    private void requirePacketsOf(int bytes) throws SQLException {
        try (ResultSet limit = sql.executeQuery("SELECT @@max_allowed_packet")) {
            limit.next();
            if (limit.getLong(1) < bytes) {
                throw new BackupException(
                        "Schema %s needs a max_allowed_packet of %d bytes, and its server has %d."
                                .formatted(schema.schemaName(), bytes, limit.getLong(1)));
            }
        }
    }

    private void executeOrFail(String statement, String problem) {
        try {
            sql.execute(statement);
        } catch (SQLException e) {
            throw new BackupException(
                    "Schema %s %s: %s.".formatted(schema.schemaName(), problem, e.getMessage()), e);
        }
    }
}
