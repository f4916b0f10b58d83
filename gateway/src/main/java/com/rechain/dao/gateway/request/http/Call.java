package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.request.http.header.DroppedHeaders;
import com.rechain.dao.platform.request.RequestIds;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.platform.telemetry.Tracing;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.impl.ConnectionBase;
import org.jspecify.annotations.Nullable;

/**
 * One incoming HTTP request with its response, trace and connection state. Used only on the event
 * loop that received it.
 */
public final class Call {
    private static final CharSequence IDEMPOTENCY_KEY =
            HttpHeaders.createOptimized("Idempotency-Key");
    private static final int MAX_BUFFERED_BYTES = 16 * 1024;
    private static final int MAX_BUFFERED_DIGITS = 5;
    private static final AttributeKey<Boolean> ENDED = AttributeKey.valueOf(Call.class, "ended");
    private static final AttributeKey<Boolean> DRAINING =
            AttributeKey.valueOf(Call.class, "draining");
    private static final CharSequence REQUEST_ID = HttpHeaders.createOptimized(RequestIds.HEADER);
    private static final CharSequence TRACE = HttpHeaders.createOptimized(TraceContext.HEADER);

    private final Vertx vertx;
    private final HttpServerRequest request;
    private final String requestId;
    private final TraceStep step;
    private @Nullable TraceContext trace;
    private final boolean multiplexed;
    private boolean hasBody;
    private long startedAt = System.nanoTime();
    private final CallEnd end;
    private boolean secure;
    private boolean closesConnection;

    /** Wraps {@code request} and pauses its body until it is read. */
    public Call(Vertx vertx, HttpServerRequest request, Tracing tracing) {
        this.vertx = vertx;
        this.request = request;
        this.requestId = RequestIds.acceptOrMake(request.getHeader(REQUEST_ID));
        this.step =
                tracing.isOff()
                        ? TraceStep.NONE
                        : tracing.resume("request", SpanKind.SERVER, request.getHeader(TRACE));
        this.end = new CallEnd(request);
        this.secure = request.isSSL();
        this.multiplexed = request.version() == HttpVersion.HTTP_2;
        this.hasBody = multiplexed ? mayHaveBody(request) : announcesBody(request);
        // HTTP/1.0 has no chunks: a body of unknown length ends when the connection is closed.
        if (!multiplexed && (request.version() != HttpVersion.HTTP_1_1 || asksToClose(request))) {
            closeAfterResponse();
        }
        if (hasBody) {
            request.pause();
        }
    }

    public Vertx vertx() {
        return vertx;
    }

    public HttpServerRequest request() {
        return request;
    }

    public HttpServerResponse response() {
        return request.response();
    }

    public String requestId() {
        return requestId;
    }

    /** The trace context, created on first use: cache hits never need it. */
    public TraceContext trace() {
        TraceContext known = trace;
        if (known == null) {
            known =
                    step.trace()
                            .orElseGet(
                                    () -> TraceContext.continueOrStart(request.getHeader(TRACE)));
            trace = known;
        }
        return known;
    }

    public TraceStep span() {
        return step;
    }

    /** When the request was received or left the queue, by {@link System#nanoTime}. */
    public long startedAt() {
        return startedAt;
    }

    /** Restarts the clock, so that time spent queued does not count against the service. */
    public void restartClock() {
        startedAt = System.nanoTime();
    }

    /** The hooks that run when the request ends, with or without a response. */
    public CallEnd end() {
        return end;
    }

    public boolean hasBody() {
        return hasBody;
    }

    /** Notes that the whole body was read, so that another request can follow on the connection. */
    void markBodyRead() {
        hasBody = false;
    }

    /** Sends {@code 100 Continue} if the caller waits for it before it sends the body. */
    public void sendContinue() {
        if (request.headers().contains(HttpHeaders.EXPECT)) {
            response().writeContinue();
        }
    }

    /** Whether the caller used TLS, to the gateway or to a trusted proxy. */
    public boolean isSecure() {
        return secure;
    }

    void markSecure() {
        secure = true;
    }

    public boolean closesConnection() {
        return closesConnection;
    }

    /**
     * Closes the connection after the response; requests that follow on it are ignored. On HTTP/2
     * this has no effect, because an invalid request there cannot affect the others.
     */
    public void closeAfterResponse() {
        if (!multiplexed) {
            closesConnection = true;
            channel(request).attr(ENDED).set(true);
        }
    }

    /** Asks the caller to send further requests on another connection. */
    public void drainConnection() {
        if (!multiplexed) {
            closeAfterResponse();
        } else if (channel(request).attr(DRAINING).getAndSet(true) == null) {
            request.connection().shutdown();
        }
    }

    /** Whether the connection can have several requests in flight, as in HTTP/2. */
    public boolean isMultiplexed() {
        return multiplexed;
    }

    /** The host from {@code Host} or {@code :authority}; null if the caller sent none. */
    public @Nullable String host() {
        HostAndPort authority = multiplexed ? request.authority() : null;
        return authority == null ? request.getHeader(HttpHeaders.HOST) : authority.toString();
    }

    /** Whether {@code request} follows one that closes the connection, and must be ignored. */
    public static boolean followsLastRequest(HttpServerRequest request) {
        return channel(request).attr(ENDED).get() != null;
    }

    /**
     * Whether the caller has disconnected. After a failed write the channel knows this before the
     * response does, so both are checked.
     */
    public boolean callerDisconnected() {
        return response().closed() || !channel(request).isOpen();
    }

    /** Sends buffered data now, because the connection may be closed at any moment. */
    public void flush() {
        channel(request).flush();
    }

    /**
     * Whether it is safe to retry the request after an attempt that may have succeeded. That holds
     * for reads without a body, and for PUT and DELETE with an idempotency key, for which the
     * service replays the first response. Their body must be small enough to buffer: at most 16
     * KiB, with a known length.
     */
    public boolean isRepeatable() {
        HttpMethod method = request.method();
        if (method == HttpMethod.PUT || method == HttpMethod.DELETE) {
            return request.headers().contains(IDEMPOTENCY_KEY) && (!hasBody || canBeBuffered());
        }
        return !hasBody
                && (method == HttpMethod.GET
                        || method == HttpMethod.HEAD
                        || method == HttpMethod.OPTIONS);
    }

    /** Whether the body has a known length and is small enough to be kept for another attempt. */
    boolean canBeBuffered() {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        return length != null
                && length.length() <= MAX_BUFFERED_DIGITS
                && Integer.parseInt(length) <= MAX_BUFFERED_BYTES;
    }

    private static boolean asksToClose(HttpServerRequest request) {
        String connection = request.getHeader(HttpHeaders.CONNECTION);
        return connection != null
                && (connection.equalsIgnoreCase("close")
                        || DroppedHeaders.namedByConnection(request.headers()).contains("close"));
    }

    // The Netty channel, which holds the per-connection flags that Vert.x has no place for.
    static Channel channel(HttpServerRequest request) {
        return ((ConnectionBase) request.connection()).channel();
    }

    // HTTP/2 requests can have a body without a header that announces it. The body of a request
    // that only reads is dropped.
    private static boolean mayHaveBody(HttpServerRequest request) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        if (length != null) {
            return !length.equals("0");
        }
        HttpMethod method = request.method();
        return method == HttpMethod.POST || method == HttpMethod.PUT || method == HttpMethod.PATCH;
    }

    private static boolean announcesBody(HttpServerRequest request) {
        if (request.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
            return true;
        }
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        return length != null && !length.equals("0");
    }
}
