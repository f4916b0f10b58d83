package com.rechain.dao.gateway.proxy.measure;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import com.rechain.dao.gateway.request.http.BufferedBody;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.route.RouteTable;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /api/v1/browser-measurements}: adds a browser's timings and script errors to the
 * metrics. Stores nothing, and does not identify the caller.
 */
public final class BrowserReportPage implements LocalPage {
    public static final String PATH = "/api/v1/browser-measurements";

    private static final String JSON = "application/json";
    private static final int LARGEST_BODY = 16 * 1024;
    private static final String EXPECTED =
            "The body must be a report as the API page at /docs describes it.";
    // Ignores unknown fields, because newer versions of the app may report more.
    private static final ObjectReader READER =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .build()
                    .readerFor(BrowserReport.class);

    private final RequestHeaders headers;
    private final BrowserMetrics metrics;
    private final BrowserErrorLog errors = new BrowserErrorLog(Ticker.systemTicker());
    private final BrowserReportLimit limit = new BrowserReportLimit(Ticker.systemTicker());

    /**
     * @param headers determines the caller's IP address
     * @param pages the path templates of all pages of the web app
     */
    public BrowserReportPage(
            RequestHeaders headers, MeterRegistry registry, RouteTable routes, Set<String> pages) {
        this.headers = headers;
        this.metrics = new BrowserMetrics(registry, routes, pages);
    }

    @Override
    public Set<HttpMethod> methods() {
        return Set.of(HttpMethod.POST);
    }

    @Override
    public void respond(Call call) {
        if (!isJson(call.request().getHeader(HttpHeaders.CONTENT_TYPE))) {
            // Requiring JSON keeps other sites from posting through their visitors' browsers.
            GatewayResponses.sendProblem(
                    call,
                    GatewayProblem.UNSUPPORTED_MEDIA_TYPE.with(
                            "`Content-Type`: expected application/json."));
        } else if (!limit.tryAcquire(headers.callerIpAddress(call))) {
            GatewayResponses.sendProblem(
                    call,
                    GatewayProblem.TOO_MANY_REQUESTS
                            .with(
                                    "One address can send %d reports a minute."
                                            .formatted(BrowserReportLimit.PER_MINUTE))
                            .retryAfter(BrowserReportLimit.WINDOW));
        } else {
            BufferedBody.read(call, LARGEST_BODY, body -> handleBody(call, body));
        }
    }

    private void handleBody(Call call, Buffer body) {
        String refusal = count(call, body);
        if (refusal == null) {
            call.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            GatewayResponses.send(call, 204, new byte[0]);
        } else {
            GatewayResponses.sendProblem(call, GatewayProblem.MALFORMED_REQUEST.with(refusal));
        }
    }

    /** Adds the report to the metrics. Returns null, or the reason for refusing it. */
    private @Nullable String count(Call call, Buffer body) {
        try {
            BrowserReport measured = READER.readValue(body.toString(StandardCharsets.UTF_8));
            if (measured == null) {
                return EXPECTED;
            }
            measured.views().forEach(metrics::count);
            measured.calls().forEach(metrics::count);
            measured.errors().forEach(error -> log(call, metrics.count(error)));
            return null;
        } catch (JsonProcessingException e) {
            // Passes on only BrowserReport's own messages; the parser's mention Java classes.
            String message =
                    e.getCause() instanceof IllegalArgumentException refused
                            ? refused.getMessage()
                            : null;
            return message == null ? EXPECTED : message;
        }
    }

    private void log(Call call, ScriptError error) {
        if (errors.markIfNew(error)) {
            call.vertx()
                    .executeBlocking(() -> {
                        errors.write(error);
                        return null;
                    });
        }
    }

    private static boolean isJson(@Nullable String type) {
        return type != null && type.toLowerCase(Locale.ROOT).startsWith(JSON);
    }
}
