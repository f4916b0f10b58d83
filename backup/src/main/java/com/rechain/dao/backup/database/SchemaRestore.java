package com.rechain.dao.backup.database;

import static com.rechain.dao.backup.database.RestoreTables.HELD_BACK;
import static com.rechain.dao.backup.database.RestoreTables.MARKER;
import static com.rechain.dao.backup.database.RestoreTables.staged;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.backup.BackupException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Replaces the tables of one schema with those from a backup. */
public final class SchemaRestore implements AutoCloseable {
    private static final int STATEMENTS_IN_A_TRANSACTION = 16;

    /** Tables that have rows even in a new, unused installation. */
    private static final Set<String> SEEDED_TABLES =
            Set.of(
                    SchemaSnapshot.FLYWAY_HISTORY,
                    "heartbeat",
                    "installation",
                    "log_head",
                    "log_key",
                    "outbox_lease",
                    "proposal_sort_counter",
                    "signing_key",
                    "signing_key_rotation");

    private static final String TABLES =
            """
            SELECT table_name FROM information_schema.tables
            WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'\
            """;

    // Waits up to 5 seconds, because the lock of a killed restore is released with a delay.
    private static final String LOCK =
            "SELECT GET_LOCK(%1$s, 5), IS_USED_LOCK(%1$s)"
                    .formatted("CONCAT('dao-restore-', CRC32(DATABASE()))");

    private final SchemaAccess access;
    private final Connection connection;

    private SchemaRestore(SchemaAccess access, Connection connection) {
        this.access = access;
        this.connection = connection;
    }

    public static SchemaRestore connect(SchemaAccess access) throws SQLException {
        return new SchemaRestore(access, access.connect());
    }

    /** Fails unless this server is of the {@code kind} that the backup was made on. */
    public void requireServer(String kind) throws SQLException {
        String here = ServerKind.of(connection);
        if (!here.equals(kind)) {
            throw new BackupException(
                    "Schema %s was saved from %s, and this server is %s. Restore it to %s."
                            .formatted(access.schema().schemaName(), kind, here, kind));
        }
    }

    /** Locks the schema against other restores until {@link #close}. */
    public void lock() throws SQLException {
        try (Statement sql = connection.createStatement();
                ResultSet lock = sql.executeQuery(LOCK)) {
            lock.next();
            if (!lock.getBoolean(1)) {
                throw new BackupException(
                        "Another restore is using schema %s, on connection %s of its server."
                                .formatted(access.schema().schemaName(), lock.getString(2)));
            }
        }
    }

    /** Tests whether the server can load {@code saved}. Changes no table of the platform. */
    public void preflight(SchemaRequirements saved) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            new RestorePreflight(access.schema(), sql).run(saved);
        }
    }

    /** Whether a restore was cut off between {@link #markUnfinished} and {@link #finish}. */
    public boolean isUnfinished() throws SQLException {
        List<String> tables = tables();
        return !tables.contains(SchemaSnapshot.FLYWAY_HISTORY)
                && (tables.contains(MARKER)
                        || tables.contains(staged(SchemaSnapshot.FLYWAY_HISTORY)));
    }

    /** Whether the schema contains users' data, or tables of another application. */
    public boolean hasData() throws SQLException {
        List<String> tables = tables();
        tables.removeIf(RestoreTables::isRestoreTable);
        if (!tables.isEmpty() && !tables.contains(SchemaSnapshot.FLYWAY_HISTORY)) {
            return true;
        }
        try (Statement sql = connection.createStatement()) {
            for (String table : tables) {
                String any = "SELECT 1 FROM %s LIMIT 1".formatted(InsertStatements.quoted(table));
                if (!SEEDED_TABLES.contains(table)) {
                    try (ResultSet row = sql.executeQuery(any)) {
                        if (row.next()) {
                            return true;
                        }
                    }
                }
            }
        }
        return false;
    }

    /** Makes the schema unusable for services and migrations until {@link #finish}. */
    public void markUnfinished() throws SQLException {
        execute("CREATE TABLE IF NOT EXISTS %s (id INT PRIMARY KEY)".formatted(MARKER));
        execute("DROP TABLE IF EXISTS " + String.join(", ", HELD_BACK));
    }

    /** Deletes all tables but the marker. */
    public void clear() throws SQLException {
        execute("SET SESSION foreign_key_checks = 0");
        for (String table : tables()) {
            if (!table.equals(MARKER)) {
                execute("DROP TABLE " + InsertStatements.quoted(table));
            }
        }
    }

    /** Runs the statements of a table, one per line. */
    public void load(String table, InputStream statements) throws SQLException, IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(statements, UTF_8));
        boolean heldBack = HELD_BACK.contains(table);
        connection.setAutoCommit(false);
        try (Statement sql = connection.createStatement()) {
            // Texts may contain braces, which JDBC would read as its own syntax.
            sql.setEscapeProcessing(false);
            int count = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                sql.execute(heldBack ? RestoreTables.redirected(line, staged(table)) : line);
                if (++count % STATEMENTS_IN_A_TRANSACTION == 0) {
                    connection.commit();
                }
            }
            connection.commit();
        }
        connection.setAutoCommit(true);
    }

    /**
     * Makes the public log continue under a new origin (the name in its signed checkpoints). The
     * old origin may have signed entries that the backup lacks, and must never sign different
     * entries at the same positions.
     */
    public void endLogOrigin() throws SQLException {
        if (tables().contains("log_head")) {
            execute("UPDATE log_head SET checkpoint = NULL, lease_until = NULL WHERE lane = 0");
        }
    }

    /**
     * Deletes the keys of secret votes that have ended, so that voting-service cancels them. Such a
     * vote may have been decrypted since the backup; comparing that total with a new one would
     * reveal the ballots that the backup lacks.
     */
    public void deleteKeysOfEndedVotes() throws SQLException {
        if (tables().contains("secret_election")) {
            execute(
                    "UPDATE secret_election SET sealed_keys = NULL WHERE proposal_id IN (SELECT proposal_id FROM box WHERE ends_at <= UTC_TIMESTAMP(6))");
        }
        // Except in postal votes, a chair may have closed the vote before the backup's end time.
        if (tables().contains("meeting_journal")) {
            execute(
                    """
                    UPDATE secret_election SET sealed_keys = NULL WHERE proposal_id IN (
                        SELECT proposal_id FROM box WHERE starts_at <= UTC_TIMESTAMP(6) AND rules LIKE '%"chair":true%'
                        AND COALESCE(meeting, '') NOT LIKE '%"form":"POSTAL"%')\
                    """);
        }
    }

    /** Makes the schema usable, with one atomic statement. */
    public void finish() throws SQLException {
        List<String> tables = tables();
        List<String> renames =
                HELD_BACK.stream()
                        .filter(table -> tables.contains(staged(table)))
                        .map(table -> staged(table) + " TO " + table)
                        .toList();
        execute("DROP TABLE " + MARKER);
        // A schema that the backup does not have stays empty.
        if (!renames.isEmpty()) {
            execute("RENAME TABLE " + String.join(", ", renames));
        }
    }

    private void execute(String statement) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            sql.execute(statement);
        }
    }

    private List<String> tables() throws SQLException {
        List<String> tables = new ArrayList<>();
        try (Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(TABLES)) {
            while (rows.next()) {
                tables.add(rows.getString(1));
            }
        }
        return tables;
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException _) {
            // The connection is broken, and the server rolls back by itself.
        }
    }
}
