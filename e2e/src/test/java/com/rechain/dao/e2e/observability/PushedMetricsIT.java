package com.rechain.dao.e2e.observability;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.support.Collector.PushedMetric;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The services push their metrics over OTLP with an API key, as New Relic needs it. */
@Isolated("compares counts")
class PushedMetricsIT {
    private static final String KEY = Suite.METRICS_KEY;

    @Test
    void everyProcessPushesItsMetricsUnderTheKey() {
        Community.of(1);
        Set<PushedMetric> wanted =
                new HashSet<>(
                        Set.of(
                                new PushedMetric("gateway", "http.server.requests", KEY),
                                new PushedMetric("gateway", "dao.gateway.attempts", KEY),
                                new PushedMetric("user-service", "http.server.requests", KEY),
                                new PushedMetric(
                                        "proposal-service", "dao.outbox.oldest.age.seconds", KEY),
                                new PushedMetric("voting-service", "dao.outbox.relayed", KEY)));
        for (ServiceName service : ServiceName.values()) {
            wanted.add(new PushedMetric(service.text(), "jvm.memory.used", KEY));
        }

        Set<PushedMetric> pushed =
                Waiting.until(Suite.get().collector()::metrics, all -> all.containsAll(wanted));

        assertThat(pushed).allMatch(metric -> KEY.equals(metric.apiKey()));
    }

    @Test
    void theKeyIsInNoLog() {
        assertThat(Suite.get().fleet().instances())
                .allSatisfy(instance ->
                        assertThat(instance.server().process().log().path())
                                .content()
                                .isNotEmpty()
                                .doesNotContain(KEY));
    }
}
