package com.rechain.dao.notification.facts.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReminderTimeTest {
    private static final Instant START = Instant.parse("2026-05-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"P14D, P13D", "P3D, P2D", "PT24H21S, PT16H14S", "PT3H, PT2H", "PT30M, PT20M"})
    void theReminderComesWhenAThirdIsLeftOrADay(Duration length, Duration remindedAfter) {
        assertThat(ReminderTime.of(START, START.plus(length), START))
                .isEqualTo(START.plus(remindedAfter));
    }

    @Test
    void thereIsNoneRightAfterTheOpening() {
        assertThat(ReminderTime.of(START, START.plus(Duration.ofMinutes(29)), START)).isNull();
        // The event of the start has arrived late.
        assertThat(
                        ReminderTime.of(
                                START,
                                START.plus(Duration.ofHours(3)),
                                START.plus(Duration.ofMinutes(110))))
                .isNull();
    }
}
