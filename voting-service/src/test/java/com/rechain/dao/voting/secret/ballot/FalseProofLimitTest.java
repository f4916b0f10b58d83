package com.rechain.dao.voting.secret.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FalseProofLimitTest {
    private static final UUID ONE = new UUID(0, 1);
    private static final UUID OTHER = new UUID(0, 2);

    private long now;
    private final FalseProofLimit limit = new FalseProofLimit(() -> now);

    @Test
    void sendersOfFalseProofsShareFiveChecksASecond() {
        limit.recordFalseProof(ONE);
        limit.recordFalseProof(OTHER);

        assertThat(admittedOfAHundred(ONE)).isEqualTo(20);
        assertThat(admittedOfAHundred(OTHER)).isZero();
        now += Duration.ofSeconds(1).toNanos();
        assertThat(admittedOfAHundred(OTHER)).isEqualTo(5);
    }

    @Test
    void theLimitSparesOthersAndEnds() {
        limit.recordFalseProof(ONE);

        assertThat(admittedOfAHundred(OTHER)).isEqualTo(100);
        now += Duration.ofMinutes(10).toNanos();
        assertThat(admittedOfAHundred(ONE)).isEqualTo(100);
    }

    private long admittedOfAHundred(UUID voter) {
        return IntStream.range(0, 100).filter(_ -> limit.tryAdmit(voter)).count();
    }
}
