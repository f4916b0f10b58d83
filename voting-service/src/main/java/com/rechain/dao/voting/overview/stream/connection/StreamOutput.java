package com.rechain.dao.voting.overview.stream.connection;

import io.vertx.core.buffer.Buffer;

/**
 * The response that a stream is written to. Writes are ignored after the client has disconnected.
 */
public interface StreamOutput {
    /**
     * Writes {@code bytes}. Calls {@code taken} once they have left this process, so that a slow
     * client is noticed.
     */
    void write(Buffer bytes, Runnable taken);

    void end(Buffer last);
}
