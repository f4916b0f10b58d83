package com.rechain.dao.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.backup.archive.ArchiveReader;
import com.rechain.dao.backup.storage.Storage;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupIT {
    private static final UUID SPACE = UUID.fromString("01234567-89ab-7def-8123-456789abcdef");
    private static final String PICTURE = "files/ab/picture-400.webp";
    private static final String LAST_BACKUP = "SELECT backed_up_at FROM notifications.installation";
    private static final String EVENTS = "SELECT payload FROM users.outbox ORDER BY sequence";

    @TempDir(factory = MemoryFolder.class)
    static Path folder;

    static TestServers platform;
    static KafkaTestClient kafka;

    @BeforeAll
    static void start() throws Exception {
        platform = TestServers.start(folder);
        platform.migrate();
        kafka = new KafkaTestClient(platform.settings().kafka());
        platform.run(account("anna", "'A \\'quote\\', {a brace}, \\\\, \\n, \\r, \\0 and 🌍'"));
        platform.run(
                """
                INSERT INTO voting.electorate_entry (proposal_id, voter_id, own_weight, leaf_hash)
                SELECT UNHEX(MD5(seq)), UNHEX(MD5(-seq)), 12345678901234567890123456789012345678, REPEAT('\\n', 32)
                FROM voting.seq_1_to_9000\
                """);
        Files.createDirectories(platform.files().resolve("files/ab"));
        Files.write(platform.files().resolve(PICTURE), new byte[] {0, 1, 2, -1});
    }

    @AfterAll
    static void stop() throws SQLException {
        kafka.close();
        platform.close();
    }

    @Test
    void everythingIsAsItWasAndThePlatformKnowsItsLastBackup() throws Exception {
        Map<String, String> before = platform.tables();
        platform.run("UPDATE notifications.installation SET backed_up_at = NULL");
        Path backup = backUp("everything.zip");
        List<String> noted = platform.column(LAST_BACKUP);
        platform.run("UPDATE notifications.installation SET backed_up_at = NULL");
        platform.run(account("bob", "'came later'"));
        platform.run("DELETE FROM voting.electorate_entry");
        Files.delete(platform.files().resolve(PICTURE));

        restore(backup, true);

        assertThat(platform.tables()).isEqualTo(before).hasSizeGreaterThan(50);
        assertThat(platform.files().resolve(PICTURE)).hasBinaryContent(new byte[] {0, 1, 2, -1});
        assertThat(platform.column(LAST_BACKUP)).isEqualTo(noted).doesNotContain("null");
        // A service that starts finds its schema up to date.
        assertThat(Arrays.stream(Schema.values()).map(platform::migrate)).containsOnly(0);
    }

    @Test
    void eventsOnTheirWayAreSentAgainBeforeThoseThatWait() throws Exception {
        long applied = kafka.send("user-events", SPACE, "applied");
        for (String service : List.of("proposal-service", "voting-service", "media-service")) {
            kafka.applied(service, "user-events", applied + 3);
        }
        kafka.applied("notification-service", "user-events", applied + 1);
        kafka.send("user-events", SPACE, "not yet applied by one service");
        kafka.send("user-events", SPACE, "it's not applied, too");
        platform.run("DELETE FROM users.outbox");
        platform.run(event("waits"));
        Path backup = backUp("events.zip");
        long later = kafka.send("user-events", SPACE, "came later");

        restore(backup, true);

        assertThat(platform.column(EVENTS))
                .containsExactly(
                        "not yet applied by one service", "it's not applied, too", "waits");
        assertThat(platform.column("SELECT DISTINCT lane FROM users.outbox")).containsExactly("12");
        assertThat(platform.column("SELECT MIN(occurred_at) FROM users.outbox"))
                .containsExactly("2026-12-24 05:06:07.123456");
        assertThat(kafka.next("voting-service", "user-events")).isEqualTo(later + 1);
        assertThat(kafka.next("notification-service", "user-events")).isEqualTo(later + 1);
    }

    @Test
    void aSecretVoteThatHasEndedIsRestoredWithoutItsKeys() throws Exception {
        platform.run(
                """
                INSERT INTO voting.secret_election (proposal_id, election, trustees, open_within_days, sealed_keys)
                VALUES (UNHEX(MD5('ended')), 'ended', '', 14, 'keys'), (UNHEX(MD5('runs')), 'runs', '', 14, 'keys'),
                    (UNHEX(MD5('hall')), 'hall', '', 14, 'keys'), (UNHEX(MD5('postal')), 'postal', '', 14, 'keys')\
                """);
        platform.run(
                """
                INSERT IGNORE INTO voting.box (proposal_id, state, starts_at, ends_at)
                VALUES (UNHEX(MD5('ended')), 'OPEN', '2019-01-01', '2020-01-01'), (UNHEX(MD5('runs')), 'OPEN', '2019-01-01', '2999-01-01')\
                """);
        platform.run(
                """
                INSERT IGNORE INTO voting.box (proposal_id, state, starts_at, ends_at, rules, meeting) VALUES
                (UNHEX(MD5('hall')), 'OPEN', '2019-01-01', '2999-01-01', '{"ending":{"chair":true}}', '{"form":"HALL"}'),
                (UNHEX(MD5('postal')), 'OPEN', '2019-01-01', '2999-01-01', '{"ending":{"chair":true}}', '{"form":"POSTAL"}')\
                """);
        try {
            restore(backUp("secret.zip"), true);

            assertThat(
                            platform.column(
                                    "SELECT election FROM voting.secret_election WHERE sealed_keys IS NOT NULL"))
                    .containsExactlyInAnyOrder("runs", "postal");
        } finally {
            platform.run("DELETE FROM voting.secret_election");
            platform.run("DELETE FROM voting.box");
        }
    }

    /** They may lie in the same bucket. Each backup would be twice as large as the one before. */
    @Test
    void aBackupContainsNoOlderOnes() throws Exception {
        Files.createDirectories(platform.files().resolve("backups"));
        Files.writeString(platform.files().resolve("backups/older.zip"), "older");

        try (ZipFile backup = new ZipFile(backUp("newer.zip").toFile())) {
            assertThat(backup.stream().map(ZipEntry::getName))
                    .contains("files/" + PICTURE)
                    .noneMatch(name -> name.endsWith("older.zip"));
        }
    }

    @Test
    void dataAreOnlyReplacedIfThatIsWanted() throws Exception {
        Path backup = backUp("guarded.zip");

        assertThatThrownBy(() -> restore(backup, false))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("has data. With --replace");
    }

    @Test
    void aDamagedBackupChangesNothing() throws Exception {
        Map<String, String> before = platform.tables();
        byte[] whole = Files.readAllBytes(backUp("whole.zip"));
        Path cut = Files.write(folder.resolve("cut.zip"), Arrays.copyOf(whole, whole.length / 2));
        Path other = Files.writeString(folder.resolve("other.zip"), "Dear diary");

        assertThatThrownBy(() -> restore(cut, true)).hasMessageContaining("is not complete");
        assertThatThrownBy(() -> restore(other, true)).hasMessageContaining("is not a backup");
        assertThat(platform.tables()).isEqualTo(before);
    }

    @Test
    void aPlatformWithoutAPlaceForTheLastBackupIsBackedUpToo() throws Exception {
        platform.run("ALTER TABLE notifications.installation RENAME COLUMN backed_up_at TO later");
        try {
            assertThat(backUp("older.zip")).isNotEmptyFile();
        } finally {
            platform.run(
                    "ALTER TABLE notifications.installation RENAME COLUMN later TO backed_up_at");
        }
    }

    @Test
    void servicesCanSendEventsAgainAfterABackup() throws Exception {
        backUp("leases.zip");

        assertThat(platform.column("SELECT id FROM users.outbox_lease FOR UPDATE NOWAIT"))
                .hasSize(16);
    }

    @Test
    void aRestoreThatWasCutOffIsNotMigratedAndCanBeRepeated() throws Exception {
        Map<String, String> before = platform.tables();
        Path backup = backUp("repeated.zip");
        Settings settings = RestoreInterrupter.watching(platform.variables());

        RestoreInterrupter.before(step -> step.startsWith("INSERT INTO `electorate_entry`"));
        assertThatThrownBy(() -> restore(settings, backup, true))
                .hasMessageContaining("The platform is not complete");

        for (Schema schema : Schema.values()) {
            assertThatThrownBy(() -> platform.migrate(schema))
                    .hasMessageContaining("no schema history table");
        }
        restore(backup, false);
        assertThat(platform.tables()).isEqualTo(before);
    }

    @Nested
    class Refused extends RefusedRestores {}

    @Nested
    class CutOff extends InterruptedRestores {}

    private static Path backUp(String name) throws SQLException, IOException {
        Path file = folder.resolve(name);
        Settings settings = platform.settings();
        try (OutputStream out = Files.newOutputStream(file);
                Storage files = settings.files()) {
            PlatformBackup backup = new PlatformBackup(settings, Optional.of(files));
            backup.write(out);
            backup.recordSuccess();
        }
        return file;
    }

    private static void restore(Path backup, boolean replace) {
        restore(platform.settings(), backup, replace);
    }

    private static void restore(Settings settings, Path backup, boolean replace) {
        try (Storage files = settings.files();
                PlatformRestore restore = new PlatformRestore(settings, files)) {
            restore.run(new ArchiveReader(() -> Files.newInputStream(backup)), replace);
        }
    }

    private static String account(String handle, String displayName) {
        return """
        INSERT INTO users.account (id, handle, display_name, email, email_key, status, created_at, updated_at, version)
        VALUES (UNHEX(MD5('%1$s')), '%1$s', %2$s, '%1$s@example.org', '%1$s@example.org', 'ACTIVE', NOW(6), NOW(6), 0)\
        """
                .formatted(handle, displayName);
    }

    private static String event(String payload) {
        return """
        INSERT INTO users.outbox (aggregate_id, lane, event_id, type, occurred_at, payload)
        VALUES (UNHEX('%s'), 12, UNHEX(MD5(RAND())), 'space.created.v1', NOW(6), '%s')\
        """
                .formatted(SPACE.toString().replace("-", ""), payload);
    }
}
