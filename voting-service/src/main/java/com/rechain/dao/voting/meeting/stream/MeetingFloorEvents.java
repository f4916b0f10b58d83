package com.rechain.dao.voting.meeting.stream;

import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.voting.meeting.floor.FloorView;
import com.rechain.dao.voting.meeting.floor.MeetingFloorReads;
import com.rechain.dao.voting.meeting.floor.MeetingProgress;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Encodes the state of a meeting as server-sent events. */
@ApplicationScoped
class MeetingFloorEvents {
    private final AtomicLong numbers = new AtomicLong();
    private final MeetingFloorReads reads;
    private final ResponseCacheFactory json;
    private final Clock clock;

    MeetingFloorEvents(MeetingFloorReads reads, ResponseCacheFactory json, Clock clock) {
        this.reads = reads;
        this.json = json;
        this.clock = clock;
    }

    /**
     * A snapshot of a meeting with its turnout and attendance.
     *
     * @param id a hash of the content, ignoring the server time
     * @param number increases with each snapshot in this process
     */
    record FloorSnapshot(MeetingProgress progress, FloorView view, String id, long number) {}

    MeetingProgress progress(UUID meetingId) {
        return reads.progress(meetingId);
    }

    FloorSnapshot readWithCounts(MeetingProgress progress) {
        FloorView view = reads.view(progress);
        return new FloorSnapshot(
                progress,
                view,
                StreamEvent.idOf(json.write(view.at(Instant.EPOCH))),
                numbers.incrementAndGet());
    }

    /** Stamps the event with the current time, which clients use for their countdown. */
    StreamEvent encode(FloorSnapshot reading) {
        return StreamEvent.of(
                reading.id(),
                reading.number(),
                0,
                json.write(reading.view().at(clock.instant())),
                reading.progress().floor().isOver());
    }

    long nanosUntilAnEnd(MeetingProgress progress) {
        return progress.nextEnd()
                .map(end -> TimeUnit.NANOSECONDS.convert(Duration.between(clock.instant(), end)))
                .orElse(Long.MAX_VALUE);
    }
}
