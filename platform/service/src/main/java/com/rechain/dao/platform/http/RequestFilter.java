package com.rechain.dao.platform.http;

import com.rechain.dao.platform.request.RequestIds;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.platform.telemetry.Tracing;
import io.opentelemetry.api.trace.SpanKind;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerRequestInternal;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Set;

/**
 * Gives every request its id and its position in a trace, before anything else runs. Both are added
 * to the log context, and the id is sent back. The gateway does the same, but callers inside the
 * cluster may not. If tracing is on, the request is recorded as a step of its trace.
 */
@Singleton
public class RequestFilter {
    private static final int FILTER_PRIORITY = 1000;

    /** The key under which Quarkus stores the path template that matched, for its own metrics. */
    private static final String TEMPLATE = "UrlPathTemplate";

    /** The paths that other processes poll, even on an idle platform. */
    private static final Set<String> POLLED =
            Set.of("/internal/v1/sessions/ended", "/.well-known/jwks.json");

    private final Tracing tracing;
    private final InstanceActivity activity;

    RequestFilter(Tracing tracing, InstanceActivity activity) {
        this.activity = activity;
        this.tracing = tracing;
    }

    void register(@Observes Filters filters) {
        filters.register(this::identify, FILTER_PRIORITY);
    }

    private void identify(RoutingContext context) {
        if (!POLLED.contains(context.request().path())) {
            activity.recordUse();
        }
        String requestId = RequestIds.acceptOrMake(context.request().getHeader(RequestIds.HEADER));
        String traceparent = context.request().getHeader(TraceContext.HEADER);
        TraceStep step = tracing.resume("request", SpanKind.SERVER, traceparent);
        CurrentTrace.enter(
                step.trace().orElseGet(() -> TraceContext.continueOrStart(traceparent)), requestId);
        if (step != TraceStep.NONE) {
            RequestEnd.always(context, () -> end(step, context));
        }
        context.response().putHeader(RequestIds.HEADER, requestId);
        context.next();
    }

    private static void end(TraceStep step, RoutingContext context) {
        HttpServerRequest request = context.request();
        String template = ((HttpServerRequestInternal) request).context().getLocal(TEMPLATE);
        step.endRequest(request.method().name(), template, context.response().getStatusCode());
    }
}
