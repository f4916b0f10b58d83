package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A vote that is watched on this instance: its newest event, and the streams that get it. */
final class VoteFeed {
    private final Box box;
    private final ReadThrottle pace;
    private final Set<StreamSubscriber> viewers = ConcurrentHashMap.newKeySet();
    private volatile @Nullable StreamEvent newest;
    private volatile long deliveredNumber;

    interface Source {
        /** The tally of {@code box} now, with every commit up to {@code required}. */
        StreamEvent read(Box box, long required);
    }

    VoteFeed(Box box, ReadThrottle pace) {
        this.box = box;
        this.pace = pace;
    }

    Box box() {
        return box;
    }

    ReadThrottle pace() {
        return pace;
    }

    Collection<StreamSubscriber> viewers() {
        return viewers;
    }

    void add(StreamSubscriber viewer) {
        viewers.add(viewer);
        StreamEvent known = newest;
        if (known != null) {
            // The tally can have changed since the viewer got its first event.
            viewer.offer(known);
        }
    }

    void remove(StreamSubscriber viewer) {
        viewers.remove(viewer);
    }

    /** Whether this feed has no viewers and can be removed at this {@link System#nanoTime}. */
    boolean isAbandoned(long now) {
        return viewers.isEmpty() && pace.isResting(now);
    }

    /** The newest event. If there is none yet, concurrent callers share one read. */
    StreamEvent newest(Source source) {
        StreamEvent known = newest;
        return known == null ? first(source) : known;
    }

    private synchronized StreamEvent first(Source source) {
        StreamEvent known = newest;
        if (known != null) {
            return known;
        }
        pace.tryBeginRead(System.nanoTime());
        read(source);
        return newest(source);
    }

    /**
     * Reads the tally, after {@link ReadThrottle#tryBeginRead} has allowed it. Returns the earliest
     * announced commit that this read is the first to include; 0 if there is none.
     */
    synchronized long read(Source source) {
        try {
            StreamEvent known = newest;
            StreamEvent read = source.read(box, known == null ? 0 : known.version());
            if (known == null || !known.id().equals(read.id())) {
                newest = read;
            }
            return pace.endRead(read.version());
        } catch (RuntimeException e) {
            pace.failRead();
            throw e;
        }
    }

    /** The newest event, if it has not been delivered yet; otherwise null. */
    @Nullable StreamEvent undelivered() {
        StreamEvent known = newest;
        return known == null || known.number() == deliveredNumber ? null : known;
    }

    void markDelivered(StreamEvent event) {
        deliveredNumber = event.number();
    }
}
