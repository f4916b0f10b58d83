package com.rechain.dao.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestPaceTest {
    @Test
    void workWaitsUntilThePileOfRequestsIsGone() {
        AtomicInteger running = new AtomicInteger(6);

        new RequestPace(running::decrementAndGet, 2).yieldToRequests();

        assertThat(running).hasValue(2);
    }

    @Test
    void workGoesOnAfterEightPausesUnderAnyLoad() {
        AtomicInteger running = new AtomicInteger(100);

        new RequestPace(running::incrementAndGet, 2).yieldToRequests();

        assertThat(running).hasValue(108);
    }
}
