package com.rechain.dao.gateway.proxy.forward;

import io.vertx.core.buffer.Buffer;

/**
 * Tracks whether a stream of server-sent events is between two events. Chunks can begin and end
 * anywhere.
 */
final class EventBoundary {
    private static final int END_OF_EVENT = '\n' << 8 | '\n';

    /** The last two bytes. */
    private int last = END_OF_EVENT;

    void update(Buffer chunk) {
        for (int i = Math.max(0, chunk.length() - 2); i < chunk.length(); i++) {
            last = (last << 8 | chunk.getUnsignedByte(i)) & 0xffff;
        }
    }

    /** Whether the last event is complete, or there was none. */
    boolean isReached() {
        return last == END_OF_EVENT;
    }
}
