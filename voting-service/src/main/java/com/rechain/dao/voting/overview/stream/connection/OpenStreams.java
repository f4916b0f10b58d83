package com.rechain.dao.voting.overview.stream.connection;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All open streams of this instance, in buckets of similar size. Heartbeats go to one bucket at a
 * time, so that thousands are not sent at once. Thread-safe.
 */
public final class OpenStreams {
    public static final int BUCKETS = 30;

    private final List<Set<StreamSubscriber>> buckets =
            Stream.<Set<StreamSubscriber>>generate(ConcurrentHashMap::newKeySet)
                    .limit(BUCKETS)
                    .toList();
    private int next;

    public void add(StreamSubscriber viewer) {
        bucketOf(viewer).add(viewer);
    }

    public void remove(StreamSubscriber viewer) {
        bucketOf(viewer).remove(viewer);
    }

    public int count() {
        return buckets.stream().mapToInt(Collection::size).sum();
    }

    public void forEach(Consumer<StreamSubscriber> action) {
        buckets.forEach(part -> part.forEach(action));
    }

    /** Sends heartbeats to one bucket. Each stream gets one in {@link #BUCKETS} calls. */
    public synchronized void sendHeartbeatsToNextBucket() {
        buckets.get(next).forEach(StreamSubscriber::sendHeartbeat);
        next = (next + 1) % BUCKETS;
    }

    private Set<StreamSubscriber> bucketOf(StreamSubscriber viewer) {
        return buckets.get(Math.floorMod(viewer.hashCode(), BUCKETS));
    }
}
