package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/** Sends the responses that the gateway creates itself. */
public final class GatewayResponses {
    /** How long the rest of a refused body is drained, so that the response is not lost. */
    private static final long LINGER_MILLIS = 1_000;

    private static final long NO_ERROR = 0;

    /** The value of {@code WWW-Authenticate} for an invalid access token. */
    public static final String INVALID_TOKEN =
            "Bearer realm=\"rechain-dao\", error=\"invalid_token\"";

    private GatewayResponses() {}

    /** Sends {@code problem}. If another response has begun, it is aborted instead. */
    public static void sendProblem(Call call, Problem problem) {
        HttpServerResponse response = call.response();
        if (call.end().isReached()) {
            return;
        }
        if (response.headWritten()) {
            call.end().abort();
            return;
        }
        response.putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE);
        response.putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        problem.retryAfterSeconds().ifPresent(s -> response.putHeader(HttpHeaders.RETRY_AFTER, s));
        if (problem.status() == GatewayProblem.UNAUTHENTICATED.status()) {
            response.putHeader("WWW-Authenticate", INVALID_TOKEN);
        }
        send(call, problem.status(), problem.inTrace(call.trace().traceId()).toJson());
    }

    /** Sends {@code problem} after draining a small body, to keep the connection usable. */
    public static void sendProblemAfterBody(Call call, Problem problem) {
        HttpServerRequest request = call.request();
        if (!call.hasBody()
                || !call.canBeBuffered()
                || request.headers().contains(HttpHeaders.EXPECT)) {
            sendProblem(call, problem);
            return;
        }
        long timer = call.vertx().setTimer(LINGER_MILLIS, _ -> sendProblem(call, problem));
        request.exceptionHandler(_ -> {});
        request.handler(_ -> {});
        request.endHandler(_ -> {
            call.vertx().cancelTimer(timer);
            call.markBodyRead();
            sendProblem(call, problem);
        });
        request.resume();
    }

    /** Sends {@code body}; its content headers must be set already. */
    public static void send(Call call, int status, byte[] body) {
        HttpServerResponse response = call.response();
        if (call.hasBody()) {
            call.closeAfterResponse();
        }
        ResponseHeaders.addMissing(call, response.headers());
        response.setStatusCode(status);
        if (call.request().method() == HttpMethod.HEAD) {
            response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
            response.end();
        } else {
            response.end(Buffer.buffer(body));
        }
        closeIfLast(call);
    }

    /** Closes the connection after a complete response, if {@code call} asks for that. */
    public static void closeIfLast(Call call) {
        if (call.isMultiplexed() && call.hasBody() && !call.request().isEnded()) {
            // Tells the caller to stop sending the body; this is not an error (RFC 9113, 8.1).
            call.response().reset(NO_ERROR);
        }
        if (!call.closesConnection()) {
            return;
        }
        HttpServerRequest request = call.request();
        if (!call.hasBody() || request.isEnded()) {
            request.response().close();
        } else {
            linger(call);
        }
    }

    // Drains the body before closing. Unread data would reset the connection, and the caller would
    // lose the response.
    private static void linger(Call call) {
        HttpServerRequest request = call.request();
        request.exceptionHandler(_ -> {});
        request.handler(_ -> {});
        request.endHandler(_ -> request.response().close());
        request.resume();
        call.vertx().setTimer(LINGER_MILLIS, _ -> request.response().close());
    }
}
