package com.rechain.dao.voting.overview.stream;

import io.vertx.core.buffer.Buffer;

/** Makes events for tests. */
final class Events {
    private Events() {}

    /** An event whose bytes are its id. */
    static StreamEvent event(long number, String id) {
        return new StreamEvent(id, number, number, Buffer.buffer(id), false);
    }

    static StreamEvent last(long number, String id) {
        return new StreamEvent(id, number, number, Buffer.buffer(id), true);
    }
}
