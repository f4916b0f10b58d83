package com.rechain.dao.platform.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final long SECOND = 1_000_000_000;
    // The clock overflows during each test, as System.nanoTime may.
    private static final long START = Long.MAX_VALUE - 1;

    private final TokenBucket bucket = new TokenBucket(10, Duration.ofSeconds(10), START);

    @Test
    void tokensComeBackEvenlyUpToTheCapacity() {
        assertThat(acquiredAfter(0)).isEqualTo(10);
        assertThat(bucket.delay(START)).isEqualTo(SECOND);
        assertThat(acquiredAfter(3)).isEqualTo(3);
        assertThat(acquiredAfter(1_000)).isEqualTo(10);
    }

    @Test
    void aDebtDelaysNoLongerThanTheRefillTime() {
        bucket.debit(Long.MAX_VALUE, START);
        bucket.debit(Long.MAX_VALUE, START);

        assertThat(bucket.delay(START)).isEqualTo(10 * SECOND);
    }

    @Test
    void aBucketWithoutCapacityIsRefused() {
        assertThatThrownBy(() -> new TokenBucket(0, Duration.ofSeconds(1), START))
                .hasMessageContaining("positive capacity");
    }

    private long acquiredAfter(long seconds) {
        return IntStream.range(0, 100)
                .filter(_ -> bucket.tryAcquire(START + seconds * SECOND))
                .count();
    }
}
