package com.rechain.dao.gateway.forward;

import com.rechain.dao.gateway.http.Call;
import com.rechain.dao.gateway.http.GatewayResponses;
import com.rechain.dao.gateway.http.ResponseHeaders;
import com.rechain.dao.gateway.upstream.AttemptResult;
import io.vertx.core.AsyncResult;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import org.jspecify.annotations.Nullable;

/** Streams the response of a service to the caller, with back-pressure. */
public final class ResponseRelay {
    private static final String EVENT_STREAM = "text/event-stream";

    private final Call call;
    private final Attempt attempt;

    private ResponseRelay(Call call, Attempt attempt) {
        this.call = call;
        this.attempt = attempt;
    }

    /**
     * @param received the part of the body that has already been read, if any
     */
    static void start(
            Call call, Attempt attempt, HttpClientResponse from, @Nullable Buffer received) {
        new ResponseRelay(call, attempt).relay(from, received);
    }

    private void relay(HttpClientResponse from, @Nullable Buffer received) {
        HttpServerResponse to = call.response();
        if (!attempt.requestSent()) {
            // The service did not read the whole body, and its rest would precede the next request.
            call.closeAfterResponse();
        }
        to.setStatusCode(from.statusCode());
        ResponseHeaders.write(call, from.headers(), to.headers());
        if (hasNoBody(from)) {
            from.resume();
            to.end();
            finished();
            return;
        }
        if (!from.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            to.setChunked(true);
        }
        if (received == null && isEventStream(from)) {
            new EventRelay(call, attempt, from, attempt.eventStreams()).start();
            return;
        }
        if (received != null) {
            to.write(received);
        }
        // If the source fails, the response must not end normally, or it would look complete.
        from.pipe().endOnFailure(false).to(to).onComplete(this::piped);
    }

    private static boolean isEventStream(HttpClientResponse from) {
        String type = from.getHeader(HttpHeaders.CONTENT_TYPE);
        return type != null && type.startsWith(EVENT_STREAM);
    }

    private boolean hasNoBody(HttpClientResponse from) {
        int status = from.statusCode();
        return call.request().method() == HttpMethod.HEAD || status == 204 || status == 304;
    }

    private void piped(AsyncResult<Void> end) {
        if (end.succeeded()) {
            finished();
            return;
        }
        boolean callerDisconnected = call.callerDisconnected();
        attempt.interrupted(callerDisconnected ? AttemptResult.ABANDONED : AttemptResult.BROKEN);
        call.end().abort();
    }

    private void finished() {
        attempt.complete();
        GatewayResponses.closeIfLast(call);
    }
}
