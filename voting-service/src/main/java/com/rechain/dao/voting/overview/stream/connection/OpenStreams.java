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
    public static final int PARTS = 30;

    private final List<Set<StreamSubscriber>> parts =
            Stream.<Set<StreamSubscriber>>generate(ConcurrentHashMap::newKeySet)
                    .limit(PARTS)
                    .toList();
    private int next;

    public void add(StreamSubscriber viewer) {
        partOf(viewer).add(viewer);
    }

    public void remove(StreamSubscriber viewer) {
        partOf(viewer).remove(viewer);
    }

    public int count() {
        return parts.stream().mapToInt(Collection::size).sum();
    }

    public void each(Consumer<StreamSubscriber> action) {
        parts.forEach(part -> part.forEach(action));
    }

    /** Sends heartbeats to one bucket. Each stream gets one in {@link #PARTS} calls. */
    public synchronized void sendHeartbeatsToNextBucket() {
        parts.get(next).forEach(StreamSubscriber::beat);
        next = (next + 1) % PARTS;
    }

    private Set<StreamSubscriber> partOf(StreamSubscriber viewer) {
        return parts.get(Math.floorMod(viewer.hashCode(), PARTS));
    }
}
