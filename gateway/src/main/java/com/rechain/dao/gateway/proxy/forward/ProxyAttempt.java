package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.proxy.forward.connection.DeadlineConfig;
import com.rechain.dao.gateway.proxy.forward.connection.RequestBody;
import com.rechain.dao.gateway.proxy.upstream.AttemptResult;
import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.route.Traffic;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.telemetry.TraceStep;
import io.opentelemetry.api.trace.SpanKind;
import io.vertx.core.AsyncResult;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One try at sending a request to one service instance. Counts towards the instance's concurrency
 * limit until it is released.
 */
final class ProxyAttempt {
    private final ProxyExchange exchange;
    private final UpstreamInstance instance;
    private final TraceStep span;
    private final long startedAt = System.nanoTime();
    private @Nullable HttpClientRequest upstream;
    private @Nullable RequestBody body;
    private long retryDueAtNanos;
    private boolean settled;
    private boolean released;
    private boolean reportedOverload;

    ProxyAttempt(ProxyExchange exchange, UpstreamInstance instance) {
        this.exchange = exchange;
        this.instance = instance;
        this.span =
                exchange.forwarder()
                        .tracing
                        .begin(
                                exchange.route().service().label(),
                                SpanKind.CLIENT,
                                exchange.call().trace());
        span.setAttribute("server.address", instance.address().host());
        span.setAttribute("server.port", instance.address().port());
    }

    void begin() {
        Forwarder forwarder = exchange.forwarder();
        retryDueAtNanos = startedAt + forwarder.deadlines.attempt().toNanos();
        forwarder.timeouts.register(this);
        RequestOptions options =
                new RequestOptions()
                        .setMethod(exchange.handler().method(exchange.call()))
                        .setServer(instance.socket())
                        .setHost(instance.address().host())
                        .setPort(instance.address().port())
                        .setURI(exchange.handler().uri(exchange.call()))
                        .setConnectTimeout(forwarder.deadlines.connect().toMillis())
                        .setFollowRedirects(false);
        forwarder.clients.of(exchange.traffic()).request(options).onComplete(this::connected);
    }

    /** Whether time is up, a retry elsewhere is due, or an upload has stalled. */
    boolean isLate(long now) {
        return exchange.remainingMillis() == 0
                || now - retryDueAtNanos >= 0 && exchange.hasAlternative()
                || exchange.traffic() == Traffic.UPLOAD && isUploadStalled(now);
    }

    /** Whether an upload has stalled. It may take minutes as long as data keeps flowing. */
    private boolean isUploadStalled(long now) {
        if (body == null) {
            return false;
        }
        DeadlineConfig deadlines = exchange.forwarder().deadlines;
        Duration longest = body.isComplete() ? deadlines.uploadResponse() : deadlines.uploadPause();
        return now - body.lastProgressAt() >= longest.toNanos();
    }

    void expire() {
        fail(AttemptResult.SLOW);
    }

    boolean requestSent() {
        return !exchange.call().hasBody()
                || exchange.body() != null
                || body != null && body.isComplete();
    }

    EventStreams eventStreams() {
        return exchange.forwarder().eventStreams;
    }

    /** The longest pause allowed within the response. */
    long maxSilenceMillis() {
        return exchange.forwarder().deadlines.silenceMillis(exchange.traffic());
    }

    /** Whether the attempt is waiting for more of the body from the caller. */
    boolean awaitsCaller() {
        return body != null && body.awaitsCaller();
    }

    /** Aborts the attempt; this does not count as a failure of the instance. */
    void cancel() {
        if (!released) {
            settle(AttemptResult.ABANDONED);
            reset();
            release();
        }
    }

    /** Notes that the response has been read to its end. */
    void complete() {
        if (!requestSent()) {
            reset();
        }
        release();
    }

    /** Notes that the response broke off after it had begun. */
    void interrupted(AttemptResult result) {
        if (!released) {
            reset();
            recordResult(result);
            release();
        }
    }

    private void connected(AsyncResult<HttpClientRequest> connection) {
        if (settled) {
            if (connection.succeeded()) {
                connection.result().exceptionHandler(_ -> {});
                connection.result().reset();
            }
        } else if (connection.failed()) {
            fail(AttemptResult.UNREACHABLE);
        } else {
            send(connection.result());
        }
    }

    private void send(HttpClientRequest request) {
        upstream = request;
        Call call = exchange.call();
        // Errors are reported by the future of the response.
        request.exceptionHandler(_ -> {});
        request.response().onComplete(this::responded);
        exchange.writeHeaders(request.headers());
        span.trace().ifPresent(own -> request.putHeader(TraceContext.HEADER, own.traceparent()));
        Buffer bufferedBody = exchange.body();
        if (bufferedBody != null) {
            request.putHeader(HttpHeaders.CONTENT_LENGTH, String.valueOf(bufferedBody.length()));
            request.end(bufferedBody);
        } else if (call.hasBody()) {
            sendBody(call, request);
        } else {
            request.end();
        }
    }

    private void sendBody(Call call, HttpClientRequest request) {
        String length = call.request().getHeader(HttpHeaders.CONTENT_LENGTH);
        if (length == null) {
            request.setChunked(true);
        } else {
            request.putHeader(HttpHeaders.CONTENT_LENGTH, length);
        }
        call.sendContinue();
        long limit = exchange.forwarder().checks.largestBody(exchange.route());
        body = new RequestBody(call.request(), request, limit, exchange::bodyTooLarge);
        body.start();
    }

    private void responded(AsyncResult<HttpClientResponse> response) {
        if (settled) {
            return;
        }
        if (response.succeeded()) {
            // Replaced when the body is read. Until then an error can be ignored.
            response.result().exceptionHandler(_ -> {});
        }
        if (response.failed() || response.result().statusCode() < 200) {
            fail(AttemptResult.BROKEN);
        } else if (isFromProxy(response.result())) {
            fail(AttemptResult.UNAVAILABLE);
        } else {
            reportedOverload = response.result().statusCode() == 503;
            settle(AttemptResult.ANSWERED);
            exchange.responded(this, response.result());
        }
    }

    // A service explains a 502, 503 or 504 in a problem document, which is passed on. Without one
    // the error comes from a proxy in front of the service.
    private static boolean isFromProxy(HttpClientResponse response) {
        int status = response.statusCode();
        if (status < 502 || status > 504) {
            return false;
        }
        String type = response.getHeader(HttpHeaders.CONTENT_TYPE);
        return type == null || !type.startsWith(Problem.MEDIA_TYPE);
    }

    private void fail(AttemptResult result) {
        boolean callerTooSlow = result == AttemptResult.SLOW && awaitsCaller();
        if (settle(callerTooSlow ? AttemptResult.ABANDONED : result)) {
            reset();
            release();
            exchange.failed(this, result);
        }
    }

    /** Records the attempt's result once; returns false if it already has one. */
    private boolean settle(AttemptResult result) {
        if (settled) {
            return false;
        }
        settled = true;
        exchange.forwarder().timeouts.unregister(this);
        recordResult(result);
        instance.settle(exchange.traffic());
        if (result != AttemptResult.ANSWERED) {
            span.fail(result.name().toLowerCase(Locale.ROOT));
        }
        span.end();
        return true;
    }

    private void recordResult(AttemptResult result) {
        Forwarder forwarder = exchange.forwarder();
        long nanos = System.nanoTime() - startedAt;
        forwarder.metrics.recordAttempt(exchange.route().service(), result, nanos);
        if (result == AttemptResult.SLOW) {
            instance.recordOverload();
        } else if (result == AttemptResult.ANSWERED) {
            recordLoad(nanos);
        }
        if (instance.record(result)) {
            forwarder.metrics.recordEjection(exchange.route().service());
        }
    }

    private void recordLoad(long nanos) {
        if (reportedOverload) {
            instance.recordOverload();
        } else if (exchange.traffic() != Traffic.UPLOAD) {
            instance.recordDuration(exchange.priority(), nanos);
        }
    }

    private void reset() {
        if (body != null) {
            body.stop();
        }
        if (upstream != null) {
            upstream.reset();
        }
    }

    private void release() {
        if (!released) {
            released = true;
            instance.release(exchange.traffic());
        }
    }
}
