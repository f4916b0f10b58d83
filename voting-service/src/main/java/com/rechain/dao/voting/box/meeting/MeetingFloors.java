package com.rechain.dao.voting.box.meeting;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.sql.Primary;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and caches the live state (floor) of meetings: the agenda and the attendance journal. A
 * database read takes one statement, plus one for each of the two that changed since the previous
 * read.
 */
@Startup
@ApplicationScoped
public class MeetingFloors {
    private static final long MAX_BYTES = 32L << 20;
    private static final int BYTES_OF_AN_ENTRY = 300;
    private static final int BYTES_OF_AN_ITEM = 4_000;

    /** The last state read for each meeting. Unchanged parts are reused after an invalidation. */
    private final Cache<UUID, MeetingFloorState> lastRead =
            Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .maximumWeight(MAX_BYTES)
                    .<UUID, MeetingFloorState>weigher((_, floor) -> bytes(floor))
                    .expireAfterAccess(AnnouncementLease.MAX_CACHE_AGE)
                    .build();

    private final TieredCache<UUID, MeetingFloorState> cache;
    private final MeetingCopies copies;
    private final Primary primary;
    private final PrimaryTime time;
    private final Invalidations invalidations;

    MeetingFloors(
            CacheRegistry caches,
            MeetingCopies copies,
            Primary primary,
            PrimaryTime time,
            Invalidations invalidations) {
        this.copies = copies;
        this.primary = primary;
        this.time = time;
        this.invalidations = invalidations;
        cache =
                caches.create(
                        CacheSpec.<UUID, MeetingFloorState>named("floors")
                                .keyedBy("a meeting's id", UUID::fromString)
                                .holding("its agenda and journal", MeetingFloors::bytes)
                                .expiringAfter(Duration.ofMillis(500))
                                .keptUnderLease()
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(id -> List.of(tag(id)))
                                .loadedBy(this::load)
                                .build());
    }

    /** The tag that every change of a meeting's copy, subject or journal invalidates. */
    public static String tag(UUID meetingId) {
        return Tags.of("floor", meetingId);
    }

    /** The meeting from the cache; empty for a draft or an unknown id. */
    public Optional<MeetingFloorState> find(UUID meetingId) {
        return cache.get(meetingId);
    }

    /** The meeting if it is in memory. Never blocks. */
    public Optional<MeetingFloorState> findInMemory(UUID meetingId) {
        return cache.getIfInMemory(meetingId);
    }

    /** Reads the meeting from the primary; fetches it from proposal-service if it is missing. */
    public Optional<MeetingFloorState> read(UUID meetingId) {
        return readStored(meetingId)
                .or(() -> copies.fetch(meetingId) ? readStored(meetingId) : Optional.empty());
    }

    /** The stored copy, without its journal. Never calls proposal-service. */
    public Optional<Meeting> findStoredCopy(UUID meetingId) {
        return primary.call(connection ->
                MeetingRows.head(connection, meetingId).isEmpty()
                        ? Optional.empty()
                        : Optional.of(copies.read(connection, meetingId)));
    }

    /** Refetches a stored meeting; falls back to the stored copy if proposal-service is down. */
    public MeetingFloorState refresh(UUID meetingId) {
        copies.tryFetch(meetingId);
        return readStored(meetingId).orElseThrow();
    }

    /**
     * Finds a version of the meeting that contains this vote, which guarantees that its steps up to
     * the vote's opening are queued for the log. Throws if it needs proposal-service and that is
     * down.
     */
    public Optional<Meeting> findWithVote(UUID meetingId, UUID voteId) {
        Predicate<Meeting> hasVote = meeting -> meeting.vote(voteId).isPresent();
        return Optional.ofNullable(lastRead.getIfPresent(meetingId))
                .map(MeetingFloorState::meeting)
                .filter(hasVote)
                .or(() -> readStored(meetingId).map(MeetingFloorState::meeting).filter(hasVote))
                .or(() ->
                        copies.fetch(meetingId)
                                ? readStored(meetingId)
                                        .map(MeetingFloorState::meeting)
                                        .filter(hasVote)
                                : Optional.empty());
    }

    /** Stores a meeting from proposal-service, unless the stored copy is newer. */
    public MeetingFloorState store(Meeting meeting) {
        copies.store(meeting);
        return readStored(meeting.id()).orElseThrow();
    }

    /** Sets the item or amendment under discussion; null clears it. */
    public void setSubject(UUID meetingId, @Nullable UUID subjectId) {
        primary.call(connection -> MeetingRows.setSubject(connection, meetingId, subjectId));
        invalidations.now(List.of(tag(meetingId)));
    }

    /** Locks a known meeting. Call it before the transaction writes to the journal. */
    public MeetingFloorState lock(Connection connection, UUID meetingId) throws SQLException {
        return state(connection, meetingId, MeetingRows.lock(connection, meetingId));
    }

    private Optional<MeetingFloorState> readStored(UUID meetingId) {
        return primary.call(connection -> {
            Optional<MeetingRows.Head> head = MeetingRows.head(connection, meetingId);
            return head.isEmpty()
                    ? Optional.empty()
                    : Optional.of(state(connection, meetingId, head.get()));
        });
    }

    private MeetingFloorState state(Connection connection, UUID meetingId, MeetingRows.Head head)
            throws SQLException {
        if (head.announcedVersion() > head.version()) {
            copies.fetchInBackground(meetingId);
        }
        MeetingFloorState last = lastRead.getIfPresent(meetingId);
        Meeting meeting =
                last != null && last.meeting().version() == head.version()
                        ? last.meeting()
                        : copies.read(connection, meetingId);
        CheckInDeskState desk =
                last != null && last.desk().size() <= head.journalEntryCount()
                        ? last.desk()
                        : CheckInDeskState.EMPTY;
        if (desk.size() < head.journalEntryCount()) {
            desk = desk.with(AttendanceJournalRows.after(connection, meetingId, desk.size()));
        }
        MeetingFloorState floor = new MeetingFloorState(meeting, head.subjectId(), desk);
        lastRead.put(meetingId, floor);
        return floor;
    }

    private Versioned<Optional<MeetingFloorState>> load(UUID meetingId, long requiredMicros) {
        long version = time.earliestAfter(requiredMicros);
        Optional<MeetingFloorState> floor = read(meetingId);
        return new Versioned<>(floor.isPresent() ? version : Loader.UNCACHEABLE_VERSION, floor);
    }

    private static int bytes(MeetingFloorState floor) {
        int texts =
                floor.meeting().items().stream()
                        .flatMap(item ->
                                Stream.concat(
                                        Stream.of(item.text()),
                                        item.amendments().stream().map(MeetingAmendment::text)))
                        .mapToInt(text -> BYTES_OF_AN_ITEM + 2 * text.body().length())
                        .sum();
        return texts + BYTES_OF_AN_ENTRY * (1 + floor.desk().size());
    }
}
