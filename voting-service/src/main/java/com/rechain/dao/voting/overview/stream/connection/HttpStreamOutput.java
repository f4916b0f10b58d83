package com.rechain.dao.voting.overview.stream.connection;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;

/** Writes to an HTTP response in chunks. */
public record HttpStreamOutput(HttpServerResponse response) implements StreamOutput {
    @Override
    public void write(Buffer bytes, Runnable taken) {
        if (!isOver()) {
            response.write(
                    bytes,
                    written -> {
                        if (written.succeeded()) {
                            taken.run();
                        }
                    });
        }
    }

    @Override
    public void end(Buffer last) {
        if (!isOver()) {
            response.end(last, _ -> {});
        }
    }

    private boolean isOver() {
        return response.ended() || response.closed();
    }
}
