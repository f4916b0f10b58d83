package com.rechain.dao.gateway.proxy.forward;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The server-sent event streams that are open on one event loop. */
final class EventStreams {
    private static final long MIN_RETRY_MILLIS = 500;
    private static final long MAX_RETRY_MILLIS = 5_000;

    private final Set<ResponseRelay> open = Collections.newSetFromMap(new IdentityHashMap<>());

    void add(ResponseRelay stream) {
        open.add(stream);
    }

    void remove(ResponseRelay stream) {
        open.remove(stream);
    }

    /** Ends all streams, each with a random retry delay to spread out the reconnects. */
    void endAll() {
        for (ResponseRelay stream : List.copyOf(open)) {
            long pause = ThreadLocalRandom.current().nextLong(MIN_RETRY_MILLIS, MAX_RETRY_MILLIS);
            stream.endEvents(Duration.ofMillis(pause));
        }
    }
}
