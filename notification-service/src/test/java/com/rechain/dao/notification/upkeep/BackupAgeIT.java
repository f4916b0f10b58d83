package com.rechain.dao.notification.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class BackupAgeIT {
    private static final double DAY = Duration.ofDays(1).toSeconds();
    private static final Offset<Double> SOME_MINUTES = within(1_800.0);

    @Inject Primary primary;
    @Inject BackupAge age;

    @AfterEach
    void noBackup() {
        backedUp(null);
    }

    @Test
    void countsFromTheMomentOfTheLastBackup() {
        backedUp(Instant.now().minus(Duration.ofDays(3)));

        assertThat(age.seconds()).isCloseTo(3 * DAY, SOME_MINUTES);
    }

    @Test
    void countsFromTheInstallationIfThereWasNoBackup() {
        backedUp(null);

        assertThat(age.seconds()).isBetween(0.0, DAY);
    }

    private void backedUp(@Nullable Instant moment) {
        Sql.of("UPDATE installation SET backed_up_at = ? WHERE id = 1", moment).update(primary);
        age.read();
    }
}
