package com.rechain.dao.gateway.ending;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/** The ways in which a service ends a request, or fails to. */
enum ServiceEnding {
    ANSWERS,
    ANSWERS_LATE,
    ANSWERS_FOR_CACHES,
    ANSWERS_WITHOUT_BODY,
    REFUSES_BEFORE_THE_BODY,
    HANGS,
    CLOSES_AT_ONCE,
    CLOSES_IN_THE_BODY,
    STALLS_IN_THE_BODY,
    SENDS_EVENTS,
    /** Only back-pressure holds it up. */
    SENDS_WITHOUT_END;

    private static final Buffer CHUNK = Buffer.buffer(new byte[64 * 1024]);

    /** Whether the caller gets a complete response, of the service or of the gateway. */
    boolean leadsToAnAnswer() {
        return ordinal() <= CLOSES_AT_ONCE.ordinal();
    }

    void handle(HttpServerRequest request) {
        HttpServerResponse response = request.response();
        switch (this) {
            case ANSWERS -> request.end().onSuccess(_ -> response.end("{}"));
            case ANSWERS_LATE ->
                    Vertx.currentContext().owner().setTimer(30, _ -> response.end("{}"));
            case ANSWERS_FOR_CACHES ->
                    response.putHeader("Cache-Control", "public, s-maxage=1").end("{}");
            case ANSWERS_WITHOUT_BODY -> response.setStatusCode(204).end();
            case REFUSES_BEFORE_THE_BODY -> response.setStatusCode(403).end("{}");
            case HANGS -> {}
            case CLOSES_AT_ONCE -> request.connection().close();
            case CLOSES_IN_THE_BODY ->
                    response.setChunked(true)
                            .write("{")
                            .onComplete(_ -> request.connection().close());
            case STALLS_IN_THE_BODY ->
                    response.putHeader("Cache-Control", "public, s-maxage=1")
                            .setChunked(true)
                            .write("{");
            case SENDS_EVENTS ->
                    response.putHeader("Content-Type", "text/event-stream")
                            .setChunked(true)
                            .write("data: 1\n\n");
            case SENDS_WITHOUT_END -> sendOn(response.setChunked(true));
        }
    }

    private static void sendOn(HttpServerResponse response) {
        response.write(CHUNK)
                .onSuccess(_ -> Vertx.currentContext().runOnContext(_ -> sendOn(response)));
    }
}
