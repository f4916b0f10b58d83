package com.rechain.dao.platform.http;

import com.rechain.dao.platform.request.TraceContext;
import java.util.Optional;
import org.jboss.logging.MDC;

/**
 * The trace context of the current request or event. It is stored in the log context, which follows
 * a request across threads.
 */
public final class CurrentTrace {
    private static final String TRACEPARENT = "traceparent";
    private static final String TRACE_ID = "traceId";
    private static final String REQUEST_ID = "requestId";

    private CurrentTrace() {}

    /** Sets {@code trace} and {@code requestId} for the work that follows. */
    public static void enter(TraceContext trace, String requestId) {
        MDC.put(TRACEPARENT, trace.traceparent());
        MDC.put(TRACE_ID, trace.traceId());
        MDC.put(REQUEST_ID, requestId);
    }

    public static Optional<TraceContext> find() {
        return MDC.get(TRACEPARENT) instanceof String traceparent
                ? TraceContext.parse(traceparent)
                : Optional.empty();
    }

    public static Optional<String> requestId() {
        return MDC.get(REQUEST_ID) instanceof String requestId
                ? Optional.of(requestId)
                : Optional.empty();
    }
}
