package com.rechain.dao.gateway.proxy.measure;

import com.rechain.dao.gateway.proxy.measure.BrowserReport.ApiCall;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.View;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.RouteTable;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Adds the browsers' timing and error reports to the metrics. Unknown names become {@code other},
 * so that callers cannot create labels.
 */
final class BrowserMetrics {
    private static final String OTHER = "other";
    private static final String PAGE = "page";
    private static final String ERRORS = "dao.browser.errors";

    /** JavaScript's error types, and {@code NotLoaded} for a file that is missing. */
    private static final Set<String> KINDS =
            Set.of(
                    "Error",
                    "NotLoaded",
                    "RangeError",
                    "ReferenceError",
                    "SyntaxError",
                    "TypeError",
                    OTHER);

    private final MeterRegistry registry;
    private final RouteTable routes;
    private final Set<String> pages;

    /**
     * @param pages the path templates of all pages of the web app
     */
    BrowserMetrics(MeterRegistry registry, RouteTable routes, Set<String> pages) {
        this.registry = registry;
        this.routes = routes;
        this.pages = Set.copyOf(pages);
        // Registers the counters at 0, because an increase needs an earlier value.
        KINDS.forEach(this::errors);
    }

    void count(View view) {
        String page = page(view.page());
        registry.counter("dao.browser.views", PAGE, page).increment();
        record("dao.browser.largest.paint", page, view.largestPaint());
        record("dao.browser.interaction.delay", page, view.interactionDelay());
        Double shift = view.layoutShift();
        if (shift != null) {
            registry.summary("dao.browser.layout.shift", PAGE, page).record(shift);
        }
    }

    /** Counts a request under the same template as the gateway's own metrics. */
    void count(ApiCall call) {
        Route route = call.path().startsWith("/") ? routes.find(call.path()) : null;
        Timer.builder("dao.browser.calls")
                .tag("uri", route == null ? OTHER : route.template())
                .tag("outcome", call.outcome().name().toLowerCase(Locale.ROOT))
                .register(registry)
                .record(call.millis(), TimeUnit.MILLISECONDS);
    }

    /** Counts an error, and returns it with unknown names replaced by {@code other}. */
    ScriptError count(ScriptError error) {
        String kind = KINDS.contains(error.kind()) ? error.kind() : OTHER;
        errors(kind).increment();
        return new ScriptError(
                page(error.page()), kind, error.file(), error.line(), error.column());
    }

    private String page(String template) {
        return pages.contains(template) ? template : OTHER;
    }

    private Counter errors(String kind) {
        return registry.counter(ERRORS, "kind", kind);
    }

    private void record(String name, String page, @Nullable Integer millis) {
        if (millis != null) {
            registry.timer(name, PAGE, page).record(millis, TimeUnit.MILLISECONDS);
        }
    }
}
