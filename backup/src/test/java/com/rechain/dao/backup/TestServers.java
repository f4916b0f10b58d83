package com.rechain.dao.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.SchemaRole;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.services.Schema;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.flywaydb.core.Flyway;

/** Real servers with the schemas of all services, but without the services. */
final class TestServers implements AutoCloseable {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private final BackingServices backing;
    private final Path files;
    private final Connection connection;

    private TestServers(BackingServices backing, Path files) throws SQLException {
        this.backing = backing;
        this.files = files;
        this.connection = backing.primary().connect();
        // The tests create and drop thousands of tables. Each would get a file and stored
        // statistics.
        run("SET GLOBAL innodb_file_per_table = OFF, GLOBAL innodb_stats_persistent = OFF");
        run("SET GLOBAL innodb_flush_log_at_trx_commit = 0, GLOBAL sync_binlog = 0");
    }

    static TestServers start(Path folder) throws SQLException {
        BackingServices backing =
                new EmbeddedBacking(
                        folder, BackingPorts.free(), new Binaries(Path.of("target/bin")));
        backing.start(Progress.SILENT);
        // Backups do not read the replica, which would repeat the work of every restore.
        backing.replica().server().stop();
        return new TestServers(backing, folder.resolve("media"));
    }

    BackingServices backing() {
        return backing;
    }

    Path files() {
        return files;
    }

    /** Does what a service does first. Returns how many migrations were missing. */
    int migrate(Schema schema) {
        DatabaseAccount owner = SchemaRole.OWNER.accountIn(schema, backing.secrets());
        String service = Schema.named(schema.schemaName()).service();
        return Flyway.configure()
                .dataSource(backing.primary().jdbcUrl(schema), owner.name(), owner.password())
                .locations(
                        "filesystem:"
                                + ROOT.resolve("platform/service/src/main/resources/db/platform"),
                        "filesystem:" + ROOT.resolve(service + "/src/main/resources/db/migration"))
                .load()
                .migrate()
                .migrationsExecuted;
    }

    void migrate() {
        for (Schema schema : Schema.values()) {
            migrate(schema);
        }
    }

    Settings settings() {
        return new Settings(variables());
    }

    Map<String, String> variables() {
        Map<String, String> variables = new HashMap<>();
        for (Schema schema : Schema.values()) {
            DatabaseAccount owner = SchemaRole.OWNER.accountIn(schema, backing.secrets());
            String prefix = "DAO_BACKUP_" + schema.name();
            variables.put(prefix + "_URL", backing.primary().jdbcUrl(schema));
            variables.put(prefix + "_USERNAME", owner.name());
            variables.put(prefix + "_PASSWORD", owner.password());
        }
        variables.put("DAO_KAFKA_BOOTSTRAP", backing.kafka().address());
        // Kafka's client waits this long in every description of a classic group; usually 100 ms.
        variables.put("KAFKA_RETRY_BACKOFF_MS", "1");
        variables.put("DAO_REDIS_URL", "redis://" + backing.redis().address());
        variables.put("DAO_MEDIA_FOLDER", files.toString());
        return variables;
    }

    /** Sends commands to Redis, in its inline form. Returns the first line of each answer. */
    List<String> redis(String... commands) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", backing.redis().port())) {
            socket.getOutputStream()
                    .write((String.join("\r\n", commands) + "\r\n").getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                    .lines()
                    .limit(commands.length)
                    .toList();
        }
    }

    void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    List<String> column(String select) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(select)) {
            while (rows.next()) {
                values.add(String.valueOf(rows.getString(1)));
            }
        }
        return values;
    }

    /** The checksums of all tables whose rows must be the same after a restore. */
    Map<String, String> tables() throws SQLException {
        List<String> tables = new ArrayList<>();
        for (Schema schema : Schema.values()) {
            String name = schema.schemaName();
            for (String table : column("SHOW TABLES FROM " + name)) {
                // The last one has the moment of the backup.
                if (!List.of("outbox", "signing_key", "installation").contains(table)) {
                    tables.add(name + "." + table);
                }
            }
        }
        return checksums(tables);
    }

    Map<String, String> checksums(List<String> tables) throws SQLException {
        Map<String, String> checksums = new TreeMap<>();
        String select = "CHECKSUM TABLE " + String.join(", ", tables) + " EXTENDED";
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(select)) {
            while (rows.next()) {
                checksums.put(rows.getString(1), rows.getString(2));
            }
        }
        return checksums;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
        backing.close();
    }
}
