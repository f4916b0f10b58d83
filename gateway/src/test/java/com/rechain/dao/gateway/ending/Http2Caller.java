package com.rechain.dao.gateway.ending;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;

/** One stream of HTTP/2. */
record Http2Caller(CallerEnding ending, DrawnRequest request) {
    private static final long CANCEL = 8;

    /** Completes when it has done its part. A caller that stalls leaves the stream open. */
    Future<?> run(HttpClient client, int port) {
        return client.request(
                        HttpMethod.valueOf(request.method()), port, "localhost", request.uri())
                .compose(this::send)
                .otherwiseEmpty();
    }

    private Future<?> send(HttpClientRequest stream) {
        stream.exceptionHandler(_ -> {});
        Future<HttpClientResponse> head =
                stream.response().onSuccess(response -> response.exceptionHandler(_ -> {}));
        request.headers().forEach(stream::putHeader);
        String body = request.bodyAsSentBy(ending);
        Future<Void> sent = body.equals(request.body()) ? stream.end(body) : stream.write(body);
        return switch (ending) {
            case READS_ALL -> head.compose(HttpClientResponse::end);
            case LEAVES_AT_ONCE, LEAVES_IN_ITS_BODY -> sent.map(_ -> stream.reset(CANCEL));
            case LEAVES_AFTER_THE_HEAD -> head.map(_ -> stream.reset(CANCEL));
            case DROPS_THE_CONNECTION ->
                    head.onComplete(_ -> stream.connection().goAway(CANCEL).close());
            case STALLS_IN_ITS_BODY, NEVER_READS -> head.onSuccess(HttpClientResponse::pause);
        };
    }
}
