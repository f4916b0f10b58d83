package com.rechain.dao.gateway.proxy.upstream;

import static com.rechain.dao.gateway.proxy.upstream.AttemptResult.ABANDONED;
import static com.rechain.dao.gateway.proxy.upstream.AttemptResult.ANSWERED;
import static com.rechain.dao.gateway.proxy.upstream.AttemptResult.BROKEN;
import static com.rechain.dao.gateway.proxy.upstream.AttemptResult.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final CircuitBreaker breaker = new CircuitBreaker(4, 0.5, Duration.ofSeconds(2));

    @Test
    void opensOnceTheWindowIsFullAndHalfOfItFailed() {
        record(ANSWERED, BROKEN, ANSWERED);
        assertThat(breaker.allows(0)).isTrue();

        record(BROKEN);

        assertThat(breaker.isOpen()).isTrue();
        assertThat(breaker.tryAcquire(0)).isFalse();
    }

    @Test
    void staysClosedWhileFewerFail() {
        record(ANSWERED, ANSWERED, BROKEN, ANSWERED, ANSWERED, ANSWERED, BROKEN, ANSWERED);

        assertThat(breaker.allows(0)).isTrue();
    }

    @Test
    void doesNotCountCallersThatDisconnected() {
        record(BROKEN, ABANDONED, ABANDONED, ABANDONED, ABANDONED);

        assertThat(breaker.allows(0)).isTrue();
    }

    @Test
    void allowsOneRequestAfterThePause() {
        record(BROKEN, BROKEN, BROKEN, BROKEN);

        assertThat(breaker.tryAcquire(2 * SECOND)).isTrue();
        assertThat(breaker.tryAcquire(2 * SECOND)).isFalse();
    }

    @Test
    void closesIfThatRequestSucceeds() {
        record(BROKEN, BROKEN, BROKEN, BROKEN);
        breaker.tryAcquire(2 * SECOND);

        breaker.record(ANSWERED, 2 * SECOND);

        assertThat(breaker.tryAcquire(2 * SECOND)).isTrue();
        assertThat(breaker.tryAcquire(2 * SECOND)).isTrue();
    }

    @Test
    void opensAgainIfThatRequestFails() {
        record(BROKEN, BROKEN, BROKEN, BROKEN);
        breaker.tryAcquire(2 * SECOND);

        breaker.record(UNREACHABLE, 2 * SECOND);

        assertThat(breaker.tryAcquire(3 * SECOND)).isFalse();
        assertThat(breaker.tryAcquire(4 * SECOND)).isTrue();
    }

    @Test
    void allowsAnotherRequestIfThatCallerDisconnected() {
        record(BROKEN, BROKEN, BROKEN, BROKEN);
        breaker.tryAcquire(2 * SECOND);

        breaker.record(ABANDONED, 2 * SECOND);

        assertThat(breaker.tryAcquire(2 * SECOND)).isTrue();
    }

    private void record(AttemptResult... results) {
        for (AttemptResult result : results) {
            breaker.record(result, 0);
        }
    }
}
