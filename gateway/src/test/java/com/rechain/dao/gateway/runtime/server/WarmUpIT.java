package com.rechain.dao.gateway.runtime.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.proxy.health.WarmUp;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WarmUpIT {
    private final ScriptedService proposals = ScriptedService.responding(200, "[]");
    private final GatewayUnderTest gateway =
            GatewayUnderTest.builder().proposals(proposals).start();
    private final WarmUp warmUp = new WarmUp();

    @AfterEach
    void stop() {
        gateway.close();
        proposals.close();
    }

    @Test
    void readsListsFromItselfAndDeletesTheirMetrics() {
        start(Duration.ofMillis(500));
        assertThat(warmUp.isOver()).isFalse();

        await().until(warmUp::isOver);

        assertThat(proposals.received())
                .isNotEmpty()
                .allSatisfy(read -> assertThat(read.uri()).startsWith("/api/v1/proposals"));
        // The last response can be counted after it has arrived.
        assertThat(gateway.registry().find("http.server.requests").timers())
                .extracting(Timer::count)
                .allMatch(count -> count == 1);
    }

    @Test
    void isOverAtOnceIfItsTimeIsZero() {
        start(Duration.ZERO);

        assertThat(warmUp.isOver()).isTrue();
        assertThat(proposals.received()).isEmpty();
    }

    private void start(Duration time) {
        warmUp.start(gateway.uri("/"), time, gateway.gateway().metrics()::clearResponseTimers);
    }
}
