package com.rechain.dao.gateway.content.cache.metric;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.request.route.Traffic;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CacheMetricsTest {
    @Test
    void theStatisticsAreTotalsWhenMetersCountByInterval() {
        Route route = new Route("/api/v1/spaces", Service.USER, Traffic.PLAIN, Set.of());
        var registry = new SimpleMeterRegistry(Map.of("simple.mode", "step")::get, new MockClock());
        CacheMetrics metrics = new CacheMetrics(registry, List.of(route));

        for (CacheResult result : CacheResult.values()) {
            metrics.count(route, result);
        }
        metrics.recordLoad(route, 4_000_000);
        metrics.recordLoad(route, 6_000_000);
        metrics.recordEviction();

        assertThat(metrics.reads()).isEqualTo(new CacheStatistics.Reads(3, 4, 2, 5, 1));
    }
}
