package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.proxy.upstream.AttemptResult;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.ResponseHeaders;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Streams the response of a service to the caller, with back-pressure. A caller who stops reading
 * is cut off. Used on one event loop only.
 */
public final class ResponseRelay {
    private static final String EVENT_STREAM = "text/event-stream";
    private static final long NO_TIMER = -1;

    /** The most event bytes buffered for a slow caller; the service skips further events. */
    private static final int MAX_UNSENT_EVENT_BYTES = 16 * 1024;

    private final Call call;
    private final ProxyAttempt attempt;
    private final HttpClientResponse from;
    private @Nullable EventBoundary events;
    private long stallTimer = NO_TIMER;
    private boolean finished;

    ResponseRelay(Call call, ProxyAttempt attempt, HttpClientResponse from) {
        this.call = call;
        this.attempt = attempt;
        this.from = from;
    }

    /**
     * Ends a stream of events and tells the caller to connect again after {@code pause}. An event
     * of which only a part has been sent is dropped; the caller gets it from the next instance.
     */
    void endEvents(Duration pause) {
        cancel();
        // Sends the retry field only between events; inside one it would corrupt the event.
        boolean between = events != null && events.isReached();
        call.response().end(between ? "retry: " + pause.toMillis() + "\n\n" : "");
        GatewayResponses.closeIfLast(call);
    }

    /** Starts streaming. {@code received} is the part of the body that was already read, if any. */
    void start(@Nullable Buffer received) {
        call.end().ifCutOff(this::cancel);
        call.end().always(this::stop);
        writeHead();
        if (hasNoBody()) {
            from.resume();
            complete();
            return;
        }
        if (!from.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            call.response().setChunked(true);
        }
        if (received == null && isEventStream()) {
            events = new EventBoundary();
            attempt.eventStreams().add(this);
            call.response().setWriteQueueMaxSize(MAX_UNSENT_EVENT_BYTES);
        }
        from.exceptionHandler(_ -> breakOff());
        from.handler(this::pass);
        from.endHandler(_ -> complete());
        if (received != null) {
            call.response().write(received);
        }
        from.resume();
    }

    private void writeHead() {
        if (!attempt.requestSent()) {
            // The service did not read the whole body, and the rest would corrupt the next request.
            call.closeAfterResponse();
        }
        call.response().setStatusCode(from.statusCode());
        ResponseHeaders.write(call, from.headers(), call.response().headers());
    }

    private boolean isEventStream() {
        String type = from.getHeader(HttpHeaders.CONTENT_TYPE);
        return type != null && type.startsWith(EVENT_STREAM);
    }

    private boolean hasNoBody() {
        int status = from.statusCode();
        return call.request().method() == HttpMethod.HEAD || status == 204 || status == 304;
    }

    private void pass(Buffer chunk) {
        if (finished) {
            return;
        }
        if (events != null) {
            events.update(chunk);
        }
        HttpServerResponse to = call.response();
        to.write(chunk);
        if (!finished && stallTimer == NO_TIMER && to.writeQueueFull()) {
            from.pause();
            stallTimer = call.vertx().setTimer(attempt.maxSilenceMillis(), _ -> call.end().abort());
            to.drainHandler(_ -> resume());
        }
    }

    private void resume() {
        cancelStallTimer();
        from.resume();
    }

    private void complete() {
        if (!finished) {
            finished = true;
            attempt.complete();
            call.response().end();
            GatewayResponses.closeIfLast(call);
        }
    }

    private void breakOff() {
        if (!finished) {
            finished = true;
            attempt.interrupted(
                    call.callerDisconnected() ? AttemptResult.ABANDONED : AttemptResult.BROKEN);
            call.end().abort();
        }
    }

    /** Aborts the attempt, without counting the resulting error against the instance. */
    private void cancel() {
        finished = true;
        attempt.cancel();
    }

    private void stop() {
        finished = true;
        cancelStallTimer();
        if (events != null) {
            attempt.eventStreams().remove(this);
        }
    }

    private void cancelStallTimer() {
        if (stallTimer != NO_TIMER) {
            call.vertx().cancelTimer(stallTimer);
            stallTimer = NO_TIMER;
        }
    }
}
