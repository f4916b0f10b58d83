package com.rechain.dao.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An interrupted restore can be run again. Part of {@link BackupIT}, on its servers. */
abstract class InterruptedRestores extends RestoreFixture {
    private static final String HISTORY = "small_users.flyway_schema_history";

    // Hundreds of restores, which take minutes beside other lanes.
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Test
    void afterACutAtAnyStepTheOldDataAreWholeOrTheNextRestoreEndsRight() throws Exception {
        KafkaTestClient kafka = BackupIT.kafka;
        platform.use();
        Map<String, String> used = platform.tables();
        long event = kafka.send("user-events", UUID.randomUUID(), "not in the backup");
        kafka.applied("voting-service", "user-events", event);
        int harmless = 0;
        int repaired = 0;

        for (int step = 1; isCutOffAt(step); step++) {
            if (platform.data().equals(used)) {
                // The next round is the repetition.
                assertThat(kafka.next("voting-service", "user-events")).isEqualTo(event);
                harmless++;
                continue;
            }
            assertThat(platform.tables()).as("step %d", step).doesNotContainKey(HISTORY);
            servers.redis("SET cached 1");

            platform.restore(false);

            assertThat(platform.tables()).as("step %d", step).isEqualTo(saved);
            assertThat(platform.file()).hasContent("saved");
            assertThat(servers.redis("DBSIZE")).containsExactly(":0");
            assertThat(kafka.next("voting-service", "user-events")).isEqualTo(event + 1);
            repaired++;
            platform.use();
            kafka.applied("voting-service", "user-events", event);
        }

        assertThat(platform.tables()).isEqualTo(saved);
        assertThat(List.of(harmless, repaired)).allMatch(steps -> steps > 50);
    }

    @Test
    void onAnEmptyPlatformTheSameCommandGoesOnAfterSeveralCuts() throws Exception {
        platform.empty();

        for (String last :
                List.of(
                        "RENAME TABLE restore_trial",
                        "DROP TABLE IF EXISTS flyway_schema_history",
                        "INSERT INTO `person`",
                        "RENAME TABLE restore_flyway_schema_history")) {
            RestoreInterrupter.before(step -> step.startsWith(last));
            assertThatThrownBy(() -> restoreUntilCut(false)).hasMessageContaining("cut off");
        }
        platform.restore(false);

        assertThat(platform.tables()).isEqualTo(saved);
    }

    @Test
    void whatAHarmlessCutLeavesIsNotBackedUpAndPermitsNoReplacing() throws Exception {
        RestoreInterrupter.before(
                step -> step.startsWith("DROP TABLE IF EXISTS flyway_schema_history"));
        assertThatThrownBy(() -> restoreUntilCut(true)).hasMessageContaining("cut off");
        assertThat(platform.tables()).containsKey("small_users.restore_unfinished");

        platform.backUp();

        assertThatThrownBy(() -> platform.restore(false)).hasMessageContaining("has data");
        platform.restore(true);
        assertThat(platform.tables()).isEqualTo(saved);
    }

    @Test
    void aDownloadThatEndsBetweenTwoTablesIsNotTakenForComplete() throws Exception {
        byte[] whole = Files.readAllBytes(platform.backup());
        // An entry begins with 30 bytes and its name.
        int end = new String(whole, StandardCharsets.ISO_8859_1).indexOf("users/person.sql") - 30;
        AtomicInteger passes = new AtomicInteger();

        assertThatThrownBy(() ->
                        platform.restore(
                                new Settings(platform.variables()),
                                () ->
                                        new ByteArrayInputStream(
                                                whole,
                                                0,
                                                passes.incrementAndGet() < 3 ? whole.length : end),
                                true))
                .hasMessageContaining("The platform is not complete");

        platform.restore(false);
        assertThat(platform.tables()).isEqualTo(saved);
    }

    private boolean isCutOffAt(int step) {
        AtomicInteger steps = new AtomicInteger();
        RestoreInterrupter.before(_ -> steps.incrementAndGet() == step);
        Throwable failure = catchThrowable(() -> restoreUntilCut(true));
        if (RestoreInterrupter.happened()) {
            assertThat(failure).hasMessageContaining("cut off");
        } else {
            assertThat(failure).isNull();
        }
        return RestoreInterrupter.happened();
    }

    private void restoreUntilCut(boolean replace) {
        platform.restore(RestoreInterrupter.watching(platform.variables()), this::open, replace);
    }

    /** Each pass through the backup is a step: the check, the files, and the tables. */
    private InputStream open() throws IOException {
        if (RestoreInterrupter.step("read")) {
            throw new IOException("cut off");
        }
        return Files.newInputStream(platform.backup());
    }
}
