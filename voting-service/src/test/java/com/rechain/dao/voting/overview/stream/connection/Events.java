package com.rechain.dao.voting.overview.stream.connection;

import io.vertx.core.buffer.Buffer;

/** Makes events for tests. */
public final class Events {
    private Events() {}

    /** An event whose bytes are its id. */
    public static StreamEvent event(long number, String id) {
        return new StreamEvent(id, number, number, Buffer.buffer(id), false);
    }

    public static StreamEvent last(long number, String id) {
        return new StreamEvent(id, number, number, Buffer.buffer(id), true);
    }
}
