package com.rechain.dao.gateway.forward;

import com.rechain.dao.gateway.http.Call;
import com.rechain.dao.gateway.http.GatewayResponses;
import com.rechain.dao.gateway.upstream.AttemptResult;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;

/**
 * Passes a stream of server-sent events on to the caller, each as it comes. The gateway can end the
 * stream when it stops. Used on one event loop only.
 */
final class EventRelay {
    /** So much waits in the gateway for a slow caller; the rest waits in the service. */
    private static final int MAX_UNSENT = 16 * 1024;

    private final Call call;
    private final Attempt attempt;
    private final HttpClientResponse from;
    private final EventStreams open;
    private final EventBoundary boundary = new EventBoundary();
    private boolean over;

    EventRelay(Call call, Attempt attempt, HttpClientResponse from, EventStreams open) {
        this.call = call;
        this.attempt = attempt;
        this.from = from;
        this.open = open;
    }

    /** Begins after the headers have been set. */
    void start() {
        open.add(this);
        call.response().setWriteQueueMaxSize(MAX_UNSENT);
        call.end().ifCutOff(() -> {
                    if (finish()) {
                        attempt.cancel();
                    }
                });
        from.exceptionHandler(_ -> breakOff());
        from.handler(this::pass);
        from.endHandler(_ -> complete());
        from.resume();
    }

    /**
     * Ends the stream and tells the caller to connect again after {@code pause}. An event of which
     * only a part has been sent is dropped; the caller gets it again from the next instance.
     */
    void end(Duration pause) {
        if (finish()) {
            attempt.cancel();
            // In the middle of an event, the text would become a part of it.
            call.response().end(boundary.isReached() ? "retry: " + pause.toMillis() + "\n\n" : "");
            GatewayResponses.closeIfLast(call);
        }
    }

    private void pass(Buffer chunk) {
        if (over) {
            return;
        }
        HttpServerResponse to = call.response();
        boundary.passed(chunk);
        to.write(chunk);
        if (to.writeQueueFull()) {
            from.pause();
            to.drainHandler(_ -> from.resume());
        }
    }

    private void complete() {
        if (finish()) {
            call.response().end();
            attempt.complete();
            GatewayResponses.closeIfLast(call);
        }
    }

    /**
     * The response must not end normally, or the caller would not notice that something is lost.
     */
    private void breakOff() {
        if (finish()) {
            boolean callerDisconnected = call.callerDisconnected();
            attempt.interrupted(
                    callerDisconnected ? AttemptResult.ABANDONED : AttemptResult.BROKEN);
            call.end().abort();
        }
    }

    private boolean finish() {
        boolean first = !over;
        over = true;
        open.remove(this);
        return first;
    }
}
