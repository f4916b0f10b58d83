package com.rechain.dao.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.backup.archive.ArchiveReader;
import com.rechain.dao.backup.archive.ArchiveWriter;
import com.rechain.dao.backup.archive.Manifest;
import com.rechain.dao.backup.database.SchemaRestore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore that cannot succeed deletes nothing. Part of {@link BackupIT}, on its servers. */
abstract class RefusedRestores extends RestoreFixture {
    private Map<String, String> used;

    @BeforeEach
    void changeTheData() throws Exception {
        platform.use();
        used = platform.tables();
    }

    @Test
    void aRedisThatForbidsFlushdbIsEmptiedKeyByKey() throws Exception {
        useRedisWithout("-flushdb -flushall");
        servers.redis(
                "EVAL \"for i = 1, 2500 do redis.call('SET', i, i) end return 1\" 0",
                "SET \"\\xff\\x00\\xc3\" binary");
        assertThat(servers.redis("DBSIZE")).containsExactly(":2501");

        platform.restore(true);

        assertThat(servers.redis("DBSIZE")).containsExactly(":0");
        assertThat(platform.tables()).isEqualTo(saved);
    }

    @Test
    void aRedisThatCannotBeEmptied() throws Exception {
        useRedisWithout("-flushdb -scan");

        assertRefused("Failed to empty Redis: it refused a command: NOPERM");
    }

    @Test
    void aRedisThatRefusesToDeleteKeys() throws Exception {
        useRedisWithout("-flushdb -unlink");
        servers.redis("SET cached 1");

        assertRefused("Failed to empty Redis: it refused a command: NOPERM");
    }

    @Test
    void onlyTheDatabaseInTheRedisUrlIsEmptied() throws Exception {
        useRedisWithout("-flushall");
        servers.redis("SET other 1", "SELECT 3", "SET cached 1");
        platform.variables().merge("DAO_REDIS_URL", "/3", String::concat);

        platform.restore(true);

        assertThat(servers.redis("DBSIZE", "SELECT 3", "DBSIZE"))
                .containsExactly(":1", "+OK", ":0");
    }

    @Test
    void aKafkaThatDoesNotAnswer() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            platform.variables().put("DAO_KAFKA_BOOTSTRAP", "127.0.0.1:" + silent.getLocalPort());
            platform.variables().put("KAFKA_REQUEST_TIMEOUT_MS", "200");
            platform.variables().put("KAFKA_DEFAULT_API_TIMEOUT_MS", "200");

            assertRefused("Kafka does not answer");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE", "DROP", "INSERT", "UPDATE", "ALTER"})
    void aRightThatIsMissingOnTheLastSchema(String right) throws Exception {
        servers.run("REVOKE %s ON small_proposals.* FROM %s".formatted(right, SmallPlatform.OWNER));

        assertRefused("Schema proposals cannot be changed");
    }

    @Test
    void aServerThatIsReadOnly() throws Exception {
        withGlobal("read_only", "1", () -> assertRefused("Schema users cannot be changed"));
    }

    @Test
    void aRowThatIsLargerThanTheServerTakes() throws Exception {
        withGlobal(
                "max_allowed_packet",
                "32768",
                () -> assertRefused("Schema users needs a max_allowed_packet of 600"));
    }

    @Test
    void aTableThatTheServerCannotCreate() throws Exception {
        rewriteBackup("voting/outbox_lease.sql", "COLLATE=utf8mb4_", "COLLATE=unknown_");

        assertRefused("Schema voting does not take the table outbox_lease: Unknown collation");
    }

    @Test
    void aFileStoreThatCannotBeWritten() throws Exception {
        platform.variables().put("DAO_MEDIA_FOLDER", platform.backup().toString());

        assertRefused("A server or a disk has failed");
    }

    @Test
    void anotherRestoreThatStillRuns() throws Exception {
        try (SchemaRestore other =
                SchemaRestore.connect(new Settings(platform.variables()).schemas().getFirst())) {
            other.lock();

            assertRefused("Another restore is using schema notifications");
        }
    }

    @Test
    void aBackupFromAServerWithAnsiQuotesIsRestored() throws Exception {
        withGlobal("sql_mode", "'ANSI'", platform::backUp);

        platform.restore(true);

        assertThat(platform.tables()).isEqualTo(used);
    }

    private void assertRefused(String cause) throws SQLException {
        assertThatThrownBy(() -> platform.restore(true))
                .hasMessageContaining(cause)
                .hasMessageEndingWith("This restore has deleted no data.");
        assertThat(platform.data()).isEqualTo(used);
    }

    private void useRedisWithout(String commands) throws IOException {
        assertThat(
                        servers.redis(
                                "ACL SETUSER limited reset on >word ~* +@all " + commands,
                                "FLUSHDB"))
                .containsOnly("+OK");
        platform.variables()
                .put(
                        "DAO_REDIS_URL",
                        "redis://limited:word@" + servers.backing().redis().address());
    }

    private interface Action {
        void run() throws Exception;
    }

    private void withGlobal(String variable, String value, Action action) throws Exception {
        String before = servers.column("SELECT @@GLOBAL." + variable).getFirst();
        servers.run("SET GLOBAL %s = %s".formatted(variable, value));
        try {
            action.run();
        } finally {
            String literal = value.startsWith("'") ? "'" + before + "'" : before;
            servers.run("SET GLOBAL %s = %s".formatted(variable, literal));
        }
    }

    /** Changes an entry, and writes the checksums anew. */
    private void rewriteBackup(String entry, String from, String to) throws IOException {
        byte[] whole = Files.readAllBytes(platform.backup());
        ArchiveReader backup = new ArchiveReader(() -> new ByteArrayInputStream(whole));
        Manifest manifest = backup.read((_, _) -> {});
        try (OutputStream out = Files.newOutputStream(platform.backup())) {
            ArchiveWriter archive = new ArchiveWriter(out, manifest);
            backup.read((name, content) -> {
                String text = new String(content.readAllBytes(), UTF_8);
                String changed = name.equals(entry) ? text.replace(from, to) : text;
                archive.writeText(name, written -> written.write(changed.getBytes(UTF_8)));
            });
            archive.finish();
        }
    }
}
