package com.rechain.dao.voting.secret.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProofCheckThrottleTest {
    private long now;
    private final ProofCheckThrottle pace = new ProofCheckThrottle(() -> now);

    @Test
    void anOpenBallotCostsOnePause() {
        assertThat(pace.pauseNanosAfter(10)).isZero();
        assertThat(pauseBesideAnOpenBallot(10)).isEqualTo(30);
        assertThat(pace.pauseNanosAfter(10)).isZero();
    }

    @Test
    void aSlowCheckDoesNotStopTheCheckerForLong() {
        assertThat(pauseBesideAnOpenBallot(5_000_000_000L)).isEqualTo(300_000_000);
    }

    @Test
    void nobodyPausesForABallotOfTheLastMinute() {
        pace.noteSecretBallot(Duration.ofSeconds(61));
        assertThat(pauseBesideAnOpenBallot(10)).isEqualTo(30);

        pace.noteSecretBallot(Duration.ofSeconds(60));
        assertThat(pauseBesideAnOpenBallot(10)).isZero();

        now += Duration.ofSeconds(2).toNanos();
        assertThat(pauseBesideAnOpenBallot(10)).isEqualTo(30);
    }

    private long pauseBesideAnOpenBallot(long workNanos) {
        pace.noteOpenBallot();
        return pace.pauseNanosAfter(workNanos);
    }
}
