package com.rechain.dao.voting.token.electorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalanceWaitPolicyTest {
    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final BalanceWaitPolicy wait =
            new BalanceWaitPolicy(
                    START,
                    START.plusSeconds(4_000),
                    Duration.ofMillis(250),
                    Duration.ofSeconds(10));

    @ParameterizedTest
    @CsvSource({"0, 250", "20, 1000", "999, 10000"})
    void aPauseAddsLittleToTheWait(long seconds, long millis) {
        assertThat(wait.pauseAt(START.plusSeconds(seconds))).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({"4000, 1000", "120, 60", "30, 30"})
    void theWaitIsAQuarterButAtLeastAMinuteAndEndsWithTheVote(long lasts, long waits) {
        BalanceWaitPolicy vote =
                new BalanceWaitPolicy(
                        START, START.plusSeconds(lasts), Duration.ZERO, Duration.ZERO);

        assertThat(vote.isOver(START.plusSeconds(waits).minusNanos(1))).isFalse();
        assertThat(vote.isOver(START.plusSeconds(waits))).isTrue();
    }
}
