package com.rechain.dao.backup.database;

import com.rechain.dao.backup.BackupException;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A consistent read of one schema, in a transaction that does not see later writes. */
public final class SchemaSnapshot implements AutoCloseable {
    /** The table in which Flyway records the applied migrations. */
    public static final String FLYWAY_HISTORY = "flyway_schema_history";

    /** The table with events that are not sent yet. */
    public static final String OUTBOX = "outbox";

    private static final String TABLES =
            """
            SELECT table_name FROM information_schema.tables
            WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE' ORDER BY table_name\
            """;
    private static final String LATEST_MIGRATION =
            "SELECT version FROM " + FLYWAY_HISTORY + " ORDER BY installed_rank DESC LIMIT 1";
    private static final String ISOLATION =
            "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ";
    // With a mode such as ANSI_QUOTES, a server writes definitions that a restore cannot read.
    private static final String PLAIN_DEFINITIONS =
            "SET SESSION sql_mode = '', SESSION sql_quote_show_create = 1";
    private static final String BEGIN = "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY";

    private final Schema schema;
    private final Connection connection;

    private SchemaSnapshot(Schema schema, Connection connection) {
        this.schema = schema;
        this.connection = connection;
    }

    /** Connects in advance, so that {@link #begin} is fast. Rejects a Vitess server. */
    public static SchemaSnapshot prepare(SchemaAccess access) throws SQLException {
        SchemaSnapshot snapshot = new SchemaSnapshot(access.schema(), access.connect());
        if (snapshot.queryString("SELECT VERSION()").contains("Vitess")) {
            snapshot.close();
            throw new BackupException(
                    "Schema %s is sharded by Vitess, which has no snapshot of all shards. Use the"
                                    .formatted(access.schema().schemaName())
                            + " backups of Vitess for it.");
        }
        try (Statement sql = snapshot.connection.createStatement()) {
            sql.execute(ISOLATION);
            sql.execute(PLAIN_DEFINITIONS);
        }
        return snapshot;
    }

    /** Begins the snapshot, and returns the database's current time. */
    public Instant begin() throws SQLException {
        try (Statement sql = connection.createStatement()) {
            sql.execute(BEGIN);
            try (ResultSet now = sql.executeQuery("SELECT UTC_TIMESTAMP(6)")) {
                now.next();
                return now.getObject(1, LocalDateTime.class).toInstant(ZoneOffset.UTC);
            }
        }
    }

    public Schema schema() {
        return schema;
    }

    public List<String> tables() throws SQLException {
        List<String> tables = new ArrayList<>();
        try (Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(TABLES)) {
            while (rows.next()) {
                tables.add(rows.getString(1));
            }
        }
        tables.removeIf(RestoreTables::isRestoreTable);
        if (!tables.contains(FLYWAY_HISTORY)) {
            throw new BackupException(
                    "Schema %s is empty or its restore is unfinished. Start or restore the platform first."
                            .formatted(schema.schemaName()));
        }
        return tables;
    }

    /** {@code MySQL} or {@code MariaDB}. */
    public String server() throws SQLException {
        return ServerKind.of(connection);
    }

    /** The version of the latest migration. */
    public String migration() throws SQLException {
        return queryString(LATEST_MIGRATION);
    }

    /**
     * Writes a table as SQL.
     *
     * @param ahead writes rows that come before those of the table
     */
    public void write(String table, OutputStream out, LeadingRows ahead) throws IOException {
        try {
            new TableDump(connection, table).write(out, ahead);
        } catch (SQLException e) {
            throw new BackupException(
                    "Failed to read table %s.%s: %s. If a migration has changed it meanwhile, begin"
                                    .formatted(schema.schemaName(), table, e.getMessage())
                            + " again.",
                    e);
        }
    }

    /** Writes extra INSERT statements before the table's own rows. */
    @FunctionalInterface
    public interface LeadingRows {
        LeadingRows NONE = _ -> {};

        void writeTo(OutputStream out) throws IOException;
    }

    private String queryString(String select) throws SQLException {
        try (Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery(select)) {
            return row.next() ? String.valueOf(row.getString(1)) : "";
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
