package com.rechain.dao.voting.meeting.stream;

import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.floor.MeetingProgress;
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
final class MeetingFloorFeed {
    private static final Duration MIN_READ_INTERVAL = Duration.ofMillis(50);

    private final UUID meetingId;
    private final MeetingFloorEvents events;
    private final MeetingUpdateThrottle pace;
    private final Set<StreamSubscriber> viewers = ConcurrentHashMap.newKeySet();
    private final Semaphore changeSignals = new Semaphore(0);
    private volatile Set<String> tags;
    private volatile MeetingFloorEvents.@Nullable FloorSnapshot newest;

    MeetingFloorFeed(UUID meetingId, MeetingFloorEvents events, MeetingUpdateThrottle pace) {
        this.meetingId = meetingId;
        this.events = events;
        this.pace = pace;
        tags = Set.of(MeetingFloors.tag(meetingId));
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
    MeetingFloorEvents.FloorSnapshot newest() {
        MeetingFloorEvents.FloorSnapshot known = newest;
        return known == null ? first() : known;
    }

    private synchronized MeetingFloorEvents.FloorSnapshot first() {
        MeetingFloorEvents.FloorSnapshot known = newest;
        return known == null ? send(readProgress()) : known;
    }

    /** Sends a new viewer the latest event, if it is newer than the viewer's first. */
    void catchUp(StreamSubscriber viewer, MeetingFloorEvents.FloorSnapshot first) {
        MeetingFloorEvents.FloorSnapshot known = newest;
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
        MeetingProgress shown = newest().progress();
        long dueNanos =
                Math.min(pace.nanosUntilCounts(System.nanoTime()), events.nanosUntilAnEnd(shown));
        long pollNanos = MeetingUpdateThrottle.POLL.toNanos();
        boolean mayHaveChanged =
                changeSignals.tryAcquire(Math.min(dueNanos, pollNanos), TimeUnit.NANOSECONDS)
                        || !receivesAllChanges;
        if (mayHaveChanged || dueNanos <= pollNanos) {
            mayHaveChanged |= changeSignals.drainPermits() > 0;
            MeetingProgress progress = readProgress();
            pace.setOpening(System.nanoTime(), progress.isOpening());
            if (pace.tryStartUpdate(
                    System.nanoTime(), progress.hasMovedSince(shown), mayHaveChanged)) {
                send(progress);
            }
            Thread.sleep(MIN_READ_INTERVAL);
        }
    }

    private MeetingProgress readProgress() {
        MeetingProgress progress = events.progress(meetingId);
        Set<String> current =
                Stream.concat(
                                Stream.of(MeetingFloors.tag(meetingId)),
                                progress.votes().stream().map(vote -> VoteChanges.tag(vote.id())))
                        .collect(Collectors.toSet());
        if (!current.equals(tags)) {
            tags = current;
            // A new vote may have changed before its tag was known.
            changeSignals.release();
        }
        return progress;
    }

    private MeetingFloorEvents.FloorSnapshot send(MeetingProgress progress) {
        MeetingFloorEvents.FloorSnapshot before = newest;
        MeetingFloorEvents.FloorSnapshot reading = events.readWithCounts(progress);
        newest = reading;
        if (before == null || !before.id().equals(reading.id())) {
            StreamEvent event = events.encode(reading);
            viewers.forEach(viewer -> viewer.offer(event));
        }
        return reading;
    }
}
