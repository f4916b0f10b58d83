package com.rechain.dao.gateway.proxy.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import org.junit.jupiter.api.Test;

class EventLoopDelayTest {
    private static final long TARGET = 20_000_000;

    private final EventLoopDelay delay = new EventLoopDelay(GatewayUnderTest.VERTX, TARGET);

    @Test
    void aBurstRejectsNoRequests() {
        for (int i = 0; i < 100; i++) {
            delay.recordDelay(i % 10 == 9 ? 0 : 10 * TARGET);
        }

        assertThat(delay.rejects(Priority.EXPORT)).isFalse();
    }

    @Test
    void aStandingQueueRejectsOnePriorityAfterTheOtherButNeverVotes() {
        interval(2 * TARGET);
        assertThat(delay.rejects(Priority.EXPORT)).isTrue();
        assertThat(delay.rejects(Priority.LIST)).isFalse();

        interval(2 * TARGET);
        assertThat(delay.rejects(Priority.LIST)).isTrue();
        assertThat(delay.rejects(Priority.OTHER)).isFalse();

        interval(2 * TARGET);
        interval(2 * TARGET);
        interval(2 * TARGET);
        assertThat(delay.rejects(Priority.OTHER)).isTrue();
        assertThat(delay.rejects(Priority.VOTE)).isFalse();
    }

    @Test
    void theyAreAcceptedAgainInReverseOrder() {
        interval(2 * TARGET);
        interval(2 * TARGET);

        interval(0);

        assertThat(delay.rejects(Priority.LIST)).isFalse();
        assertThat(delay.rejects(Priority.EXPORT)).isTrue();
        interval(0);
        assertThat(delay.rejects(Priority.EXPORT)).isFalse();
    }

    @Test
    void aPunctualProbeIsTheLastOfItsInterval() {
        assertThat(delay.recordDelay(0)).isEqualTo(100);
        assertThat(delay.recordDelay(2 * TARGET)).isEqualTo(10);
        assertThat(delay.recordDelay(0)).isEqualTo(90);
    }

    private void interval(long nanos) {
        long millis = 0;
        while (millis < 100) {
            millis += delay.recordDelay(nanos);
        }
    }
}
