package com.rechain.dao.voting.meeting.stream;

import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.meeting.Floors;
import com.rechain.dao.voting.meeting.floor.FloorProgress;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.stream.connection.StreamSubscriber;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends one meeting's live state to its viewers on this instance, as server-sent events. One thread
 * calls {@link #follow}; any thread may call the other methods.
 */
final class FloorFeed {
    private static final Duration MIN_READ_INTERVAL = Duration.ofMillis(50);

    private final UUID meetingId;
    private final FloorEvents events;
    private final FloorPace pace;
    private final Set<StreamSubscriber> viewers = ConcurrentHashMap.newKeySet();
    private final Semaphore changeSignals = new Semaphore(0);
    private volatile Set<String> tags;
    private volatile FloorEvents.@Nullable Reading newest;

    FloorFeed(UUID meetingId, FloorEvents events, FloorPace pace) {
        this.meetingId = meetingId;
        this.events = events;
        this.pace = pace;
        tags = Set.of(Floors.tag(meetingId));
    }

    Set<StreamSubscriber> viewers() {
        return viewers;
    }

    /** Wakes the feed if the tag belongs to its meeting or one of its votes. Never blocks. */
    void onChanged(String tag) {
        if (tags.contains(tag)) {
            changeSignals.release();
        }
    }

    /** The latest snapshot. Concurrent first callers share one read. */
    FloorEvents.Reading newest() {
        FloorEvents.Reading known = newest;
        return known == null ? first() : known;
    }

    private synchronized FloorEvents.Reading first() {
        FloorEvents.Reading known = newest;
        return known == null ? send(readProgress()) : known;
    }

    /** Sends a new viewer the latest event, if it is newer than the viewer's first. */
    void catchUp(StreamSubscriber viewer, FloorEvents.Reading first) {
        FloorEvents.Reading known = newest;
        if (known != null && known.number() != first.number()) {
            viewer.offer(events.encode(known));
        }
    }

    /**
     * Waits at most half a second for a change, and sends it if it is due.
     *
     * @param receivesAllChanges whether this instance receives every change notification; if not,
     *     it polls
     */
    void follow(boolean receivesAllChanges) throws InterruptedException {
        FloorProgress shown = newest().progress();
        long dueNanos =
                Math.min(pace.nanosUntilCounts(System.nanoTime()), events.nanosUntilAnEnd(shown));
        long pollNanos = FloorPace.POLL.toNanos();
        boolean mayHaveChanged =
                changeSignals.tryAcquire(Math.min(dueNanos, pollNanos), TimeUnit.NANOSECONDS)
                        || !receivesAllChanges;
        if (mayHaveChanged || dueNanos <= pollNanos) {
            mayHaveChanged |= changeSignals.drainPermits() > 0;
            FloorProgress progress = readProgress();
            pace.setOpening(System.nanoTime(), progress.isOpening());
            if (pace.tryStartUpdate(
                    System.nanoTime(), progress.hasMovedSince(shown), mayHaveChanged)) {
                send(progress);
            }
            Thread.sleep(MIN_READ_INTERVAL);
        }
    }

    private FloorProgress readProgress() {
        FloorProgress progress = events.progress(meetingId);
        Set<String> current =
                Stream.concat(
                                Stream.of(Floors.tag(meetingId)),
                                progress.votes().stream().map(vote -> VoteChanges.tag(vote.id())))
                        .collect(Collectors.toSet());
        if (!current.equals(tags)) {
            tags = current;
            // A new vote may have changed before its tag was known.
            changeSignals.release();
        }
        return progress;
    }

    private FloorEvents.Reading send(FloorProgress progress) {
        FloorEvents.Reading before = newest;
        FloorEvents.Reading reading = events.readWithCounts(progress);
        newest = reading;
        if (before == null || !before.id().equals(reading.id())) {
            StreamEvent event = events.encode(reading);
            viewers.forEach(viewer -> viewer.offer(event));
        }
        return reading;
    }
}
