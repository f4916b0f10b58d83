package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.telemetry.Tracing;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/**
 * Responds to requests that the HTTP decoder refused, and closes the connection: the bytes that
 * follow cannot be split into requests reliably.
 */
final class InvalidRequestHandler implements Handler<HttpServerRequest> {
    private final Vertx vertx;

    InvalidRequestHandler(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    public void handle(HttpServerRequest request) {
        if (Call.followsLastRequest(request)) {
            return;
        }
        Call call = new Call(vertx, request, Tracing.off());
        call.closeAfterResponse();
        GatewayResponses.sendProblem(call, problem(request.decoderResult().cause()));
    }

    private static Problem problem(@Nullable Throwable cause) {
        return switch (cause) {
            case TooLongHttpLineException _ ->
                    GatewayProblem.URI_TOO_LONG.with("The request line is too long.");
            case TooLongHttpHeaderException _ ->
                    GatewayProblem.HEADERS_TOO_LARGE.with("The request headers are too long.");
            case null, default ->
                    GatewayProblem.MALFORMED_REQUEST.with(
                            "This is not a well-formed HTTP request.");
        };
    }
}
