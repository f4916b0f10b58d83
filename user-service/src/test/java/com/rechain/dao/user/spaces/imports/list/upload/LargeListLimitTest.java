package com.rechain.dao.user.spaces.imports.list.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.problem.ProblemException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LargeListLimitTest {
    @Test
    void aSecondLargeListIsToldToComeBackAndASmallOneIsRead() {
        byte[] large = new byte[200_001];
        assertThat(LargeListLimit.acquire(large, Duration.ofMinutes(1))).isTrue();

        try {
            assertThatThrownBy(() -> LargeListLimit.acquire(large, Duration.ofMillis(1)))
                    .isInstanceOfSatisfying(
                            ProblemException.class,
                            e -> assertThat(e.problem().status()).isEqualTo(503));
            assertThat(LargeListLimit.acquire(new byte[200_000], Duration.ZERO)).isFalse();
        } finally {
            LargeListLimit.release();
        }
    }
}
