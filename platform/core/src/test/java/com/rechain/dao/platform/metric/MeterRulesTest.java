package com.rechain.dao.platform.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeterRulesTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    MeterRulesTest() {
        registry.config().meterFilter(new MeterRules("gateway"));
    }

    @Test
    void gaugesOfClientsAreDroppedAndTheirTimersKept() {
        registry.gauge("redis.queue.size", Tags.of("clientName", "<default>"), 1);
        registry.timer("http.client.requests", "clientName", "user-service");

        assertThat(registry.find("redis.queue.size").gauge()).isNull();
        assertThat(registry.find("http.client.requests").timer()).isNotNull();
    }

    @Test
    void everyMeterHasTheNameOfItsApplication() {
        registry.counter("a.counter", "of", "something");

        assertThat(registry.get("a.counter").counter().getId().getTags())
                .extracting(tag -> tag.getKey() + "=" + tag.getValue())
                .containsExactly("application=gateway", "of=something");
    }

    @ParameterizedTest
    @CsvSource({
        "/links/{token}, /links/{token}",
        "/links/AZmLq0-1dHKYqVb3u5n8rTnWJ2l4sQfN0c, /links/*",
        "/api/v1/proposals/calendar/9fK2_qLw0dXbR7TzYcVn4mHsPj6aEuGi, /api/v1/proposals/calendar/*",
        "/api/v1/spaces/0199c0de-0000-7000-8000-000000000001/webhooks, /api/v1/spaces/*/webhooks",
        "/api/v1/spaces/**, /api/v1/spaces/**",
        "/.well-known/jwks.json, /.well-known/jwks.json",
        "/, /",
        "NOT_FOUND, NOT_FOUND"
    })
    void aPathShowsNoSecret(String path, String shown) {
        Timer timer = registry.timer("http.server.requests", "uri", path);

        assertThat(timer.getId().getTag("uri")).isEqualTo(shown);
    }

    @Test
    void everyPromisedResponseTimeIsABound() {
        Timer timer = registry.timer("http.server.requests");

        assertThat(bounds(timer))
                .contains(
                        50.0, 100.0, 200.0, 300.0, 400.0, 500.0, 600.0, 800.0, 1000.0, 1200.0,
                        1600.0, 2000.0, 5000.0, 10_000.0);
    }

    @Test
    void theLimitsOfGoodAndPoorPagesAreBounds() {
        DistributionSummary shifts = registry.summary("dao.browser.layout.shift");

        assertThat(bounds(registry.timer("dao.browser.largest.paint"))).contains(2500.0, 4000.0);
        assertThat(bounds(registry.timer("dao.browser.interaction.delay"))).contains(200.0, 500.0);
        assertThat(
                        Stream.of(shifts.takeSnapshot().histogramCounts())
                                .map((CountAtBucket bucket) -> bucket.bucket()))
                .contains(0.1, 0.25);
    }

    @Test
    void otherTimersHaveNoBuckets() {
        assertThat(bounds(registry.timer("some.other"))).isEmpty();
    }

    private static Stream<Double> bounds(Timer timer) {
        return Stream.of(timer.takeSnapshot().histogramCounts())
                .map((CountAtBucket bucket) -> bucket.bucket(TimeUnit.MILLISECONDS));
    }
}
