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
public class Floors {
    private static final long MAX_BYTES = 32L << 20;
    private static final int BYTES_OF_AN_ENTRY = 300;
    private static final int BYTES_OF_AN_ITEM = 4_000;

    /** The last state read for each meeting. Unchanged parts are reused after an invalidation. */
    private final Cache<UUID, FloorState> lastRead =
            Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .maximumWeight(MAX_BYTES)
                    .<UUID, FloorState>weigher((_, floor) -> bytes(floor))
                    .expireAfterAccess(AnnouncementLease.LONGEST_KEPT)
                    .build();

    private final TieredCache<UUID, FloorState> cache;
    private final MeetingCopies copies;
    private final Primary primary;
    private final PrimaryTime time;
    private final Invalidations invalidations;

    Floors(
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
                        CacheSpec.<UUID, FloorState>named("floors")
                                .keyedBy("a meeting's id", UUID::fromString)
                                .holding("its agenda and journal", Floors::bytes)
                                .living(Duration.ofMillis(500))
                                .keptUnderLease()
                                .upTo(MAX_BYTES)
                                .taggedBy(id -> List.of(tag(id)))
                                .loadedBy(this::load)
                                .build());
    }

    /** The tag that every change of a meeting's copy, subject or journal invalidates. */
    public static String tag(UUID meetingId) {
        return Tags.of("floor", meetingId);
    }

    /** The meeting from the cache; empty for a draft or an unknown id. */
    public Optional<FloorState> find(UUID meetingId) {
        return cache.get(meetingId);
    }

    /** The meeting if it is in memory. Never blocks. */
    public Optional<FloorState> known(UUID meetingId) {
        return cache.known(meetingId);
    }

    /** Reads the meeting from the primary; fetches it from proposal-service if it is missing. */
    public Optional<FloorState> read(UUID meetingId) {
        return readStored(meetingId)
                .or(() -> copies.fetch(meetingId) ? readStored(meetingId) : Optional.empty());
    }

    /** The stored copy, without its journal. Never calls proposal-service. */
    public Optional<Meeting> copy(UUID meetingId) {
        return primary.call(connection ->
                MeetingRows.head(connection, meetingId).isEmpty()
                        ? Optional.empty()
                        : Optional.of(copies.read(connection, meetingId)));
    }

    /** Refetches a stored meeting; falls back to the stored copy if proposal-service is down. */
    public FloorState refresh(UUID meetingId) {
        copies.tryFetch(meetingId);
        return readStored(meetingId).orElseThrow();
    }

    /**
     * Finds a version of the meeting that contains this vote, which guarantees that its steps up to
     * the vote's opening are queued for the log. Throws if it needs proposal-service and that is
     * down.
     */
    public Optional<Meeting> withVote(UUID meetingId, UUID voteId) {
        Predicate<Meeting> hasVote = meeting -> meeting.vote(voteId).isPresent();
        return Optional.ofNullable(lastRead.getIfPresent(meetingId))
                .map(FloorState::meeting)
                .filter(hasVote)
                .or(() -> readStored(meetingId).map(FloorState::meeting).filter(hasVote))
                .or(() ->
                        copies.fetch(meetingId)
                                ? readStored(meetingId).map(FloorState::meeting).filter(hasVote)
                                : Optional.empty());
    }

    /** Stores a meeting from proposal-service, unless the stored copy is newer. */
    public FloorState store(Meeting meeting) {
        copies.store(meeting);
        return readStored(meeting.id()).orElseThrow();
    }

    /** Sets the item or amendment under discussion; null clears it. */
    public void setSubject(UUID meetingId, @Nullable UUID subjectId) {
        primary.call(connection -> MeetingRows.setSubject(connection, meetingId, subjectId));
        invalidations.now(List.of(tag(meetingId)));
    }

    /** Locks a known meeting. Call it before the transaction writes to the journal. */
    public FloorState lock(Connection connection, UUID meetingId) throws SQLException {
        return state(connection, meetingId, MeetingRows.lock(connection, meetingId));
    }

    private Optional<FloorState> readStored(UUID meetingId) {
        return primary.call(connection -> {
            Optional<MeetingRows.Head> head = MeetingRows.head(connection, meetingId);
            return head.isEmpty()
                    ? Optional.empty()
                    : Optional.of(state(connection, meetingId, head.get()));
        });
    }

    private FloorState state(Connection connection, UUID meetingId, MeetingRows.Head head)
            throws SQLException {
        if (head.announcedVersion() > head.version()) {
            copies.fetchInBackground(meetingId);
        }
        FloorState last = lastRead.getIfPresent(meetingId);
        Meeting meeting =
                last != null && last.meeting().version() == head.version()
                        ? last.meeting()
                        : copies.read(connection, meetingId);
        DeskState desk =
                last != null && last.desk().size() <= head.journalEntries()
                        ? last.desk()
                        : DeskState.EMPTY;
        if (desk.size() < head.journalEntries()) {
            desk = desk.with(JournalRows.after(connection, meetingId, desk.size()));
        }
        FloorState floor = new FloorState(meeting, head.subjectId(), desk);
        lastRead.put(meetingId, floor);
        return floor;
    }

    private Versioned<Optional<FloorState>> load(UUID meetingId, long requiredMicros) {
        long version = time.earliestAfter(requiredMicros);
        Optional<FloorState> floor = read(meetingId);
        return new Versioned<>(floor.isPresent() ? version : Loader.NOT_TO_BE_KEPT, floor);
    }

    private static int bytes(FloorState floor) {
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
