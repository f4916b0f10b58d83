package com.rechain.dao.gateway.proxy.measure;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.proxy.measure.BrowserReport.ApiCall;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.Outcome;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.View;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final BrowserMetrics metrics =
            new BrowserMetrics(registry, PublicRoutes.table(), Set.of("/", "/p/:id"));

    @Test
    void aViewIsCountedByPage() {
        metrics.count(new View("/p/:id", 900, 48, 0.02));
        metrics.count(new View("/p/:id", null, null, null));

        assertThat(registry.get("dao.browser.views").tag("page", "/p/:id").counter().count())
                .isEqualTo(2);
        assertThat(
                        registry.get("dao.browser.largest.paint")
                                .tag("page", "/p/:id")
                                .timer()
                                .totalTime(TimeUnit.MILLISECONDS))
                .isEqualTo(900);
        assertThat(registry.get("dao.browser.interaction.delay").timer().count()).isEqualTo(1);
        assertThat(registry.get("dao.browser.layout.shift").summary().totalAmount())
                .isEqualTo(0.02);
    }

    @Test
    void unknownNamesShareOneLabel() {
        int before = registry.getMeters().size();

        for (int i = 0; i < 100; i++) {
            metrics.count(new View("/invented/" + i, null, null, null));
            metrics.count(new ApiCall("/invented/" + i, Outcome.ANSWERED, 1));
            metrics.count(new ScriptError("/", "Invented" + i, "a.js", 1, 1));
        }

        assertThat(registry.getMeters()).hasSize(before + 2);
        assertThat(registry.get("dao.browser.views").tag("page", "other").counter().count())
                .isEqualTo(100);
        assertThat(registry.get("dao.browser.errors").tag("kind", "other").counter().count())
                .isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({
        "/api/v1/proposals/{id}, /api/v1/proposals/**",
        "/api/v1/proposals/{id}/ballot, /api/v1/proposals/*/ballot",
        "/nothing, other",
        "no path, other",
        "'', other"
    })
    void callsHaveTheLabelsOfTheGatewaysOwnMetrics(String path, String label) {
        metrics.count(new ApiCall(path, Outcome.FAILED, 120));

        assertThat(
                        registry.get("dao.browser.calls")
                                .tags("uri", label, "outcome", "failed")
                                .timer()
                                .count())
                .isEqualTo(1);
    }

    @Test
    void errorCountersExistBeforeTheFirstError() {
        assertThat(registry.get("dao.browser.errors").tag("kind", "TypeError").counter().count())
                .isZero();
    }

    @Test
    void errorsReachTheLogWithKnownNamesOnly() {
        ScriptError invented = new ScriptError("a\nline", "another\nline", "a.js", 1, 2);

        assertThat(metrics.count(invented))
                .isEqualTo(new ScriptError("other", "other", "a.js", 1, 2));
    }
}
