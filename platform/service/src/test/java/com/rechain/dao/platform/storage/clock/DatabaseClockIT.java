package com.rechain.dao.platform.storage.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.time.DatabaseClock;
import com.rechain.dao.platform.time.Micros;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

@QuarkusTest
class DatabaseClockIT {
    @Inject Clock clock;
    @Inject DatabaseClock databaseClock;
    @Inject PrimaryTime primary;
    @Inject Primary database;

    @Test
    void thePrimarysTimeIsAlwaysBetweenTheBounds() {
        for (int i = 0; i < 200; i++) {
            long earliest = primary.earliest();
            long read =
                    database.call(connection ->
                                    Sql.of(
                                                    "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6))")
                                            .first(connection, row -> row.getLong(1)))
                            .orElseThrow();

            assertThat(read).isBetween(earliest, primary.latest());
        }
    }

    @Test
    void theClockIsThePrimarysToWithinARoundTrip() {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> primary.latest() - primary.earliest() < 20_000);
        Instant before = clock.instant();
        Instant onPrimary = Micros.toInstant(primary.latest());
        Instant after = clock.instant();

        assertThat(onPrimary).isBetween(before.minusMillis(50), after.plusMillis(50));
    }

    @Test
    void onOneMachineThereIsHardlyAnOffset() {
        assertThat(
                        Duration.of(
                                Math.abs(databaseClock.offsetMicros()),
                                java.time.temporal.ChronoUnit.MICROS))
                .isLessThan(Duration.ofMillis(50));
    }
}
