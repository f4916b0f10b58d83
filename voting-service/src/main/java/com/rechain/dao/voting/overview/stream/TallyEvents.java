package com.rechain.dao.voting.overview.stream;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.counting.tally.TallyService;
import com.rechain.dao.voting.counting.tally.VersionedTally;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import com.rechain.dao.voting.overview.summary.SharedSummaries;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** Reads running tallies and encodes them as server-sent events, with a cache for each vote. */
@ApplicationScoped
public class TallyEvents {
    private static final int MAX_RUNNING = 2_000;

    private final TallyService tallies;
    private final SharedSummaries summaries;
    private final ResponseCacheFactory json;
    private final VoteChanges changes;
    private final Announcements announcements;
    private final Clock clock;
    private final AtomicLong eventCounter = new AtomicLong();

    /** Caches the last event of each running vote until a ballot is announced or the vote ends. */
    private final Cache<UUID, CachedTallyEvent> running =
            Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .maximumSize(MAX_RUNNING)
                    .expireAfterWrite(AnnouncementLease.MAX_CACHE_AGE)
                    .build();

    TallyEvents(
            TallyService tallies,
            SharedSummaries summaries,
            ResponseCacheFactory json,
            VoteChanges changes,
            Announcements announcements,
            Clock clock) {
        this.clock = clock;
        this.announcements = announcements;
        this.changes = changes;
        this.tallies = tallies;
        this.summaries = summaries;
        this.json = json;
    }

    private record CachedTallyEvent(StreamEvent event, Instant endsAt) {}

    /** The tally of a box as it is now, including every commit up to {@code required}. */
    StreamEvent read(Box box, long required) {
        long completeSince = announcements.lease().completeSince();
        if (completeSince == Long.MAX_VALUE) {
            // MAX_VALUE means that change notifications may be missed, so read from the primary.
            return event(tallies.read(box, required));
        }
        long changedAt = Math.max(completeSince, changes.changedAt(box.proposalId()));
        CachedTallyEvent cached = running.getIfPresent(box.proposalId());
        if (cached != null
                && cached.event().version() > changedAt
                && cached.event().version() >= required
                && clock.instant().isBefore(cached.endsAt())) {
            return cached.event();
        }
        return keep(tallies.readFromReplica(box, Math.max(required, changedAt)));
    }

    /** Reads all changed running votes in one batch, so that {@link #read} finds them cached. */
    void prefetch(List<UUID> proposalIds) {
        long completeSince = announcements.lease().completeSince();
        List<UUID> changed = proposalIds.stream().filter(this::hasChanged).toList();
        if (completeSince != Long.MAX_VALUE && !changed.isEmpty()) {
            long required =
                    changed.stream().mapToLong(changes::changedAt).reduce(completeSince, Math::max);
            summaries.readTallies(changed, required).forEach(this::keep);
        }
    }

    private boolean hasChanged(UUID proposalId) {
        CachedTallyEvent cached = running.getIfPresent(proposalId);
        return cached != null && cached.event().version() <= changes.changedAt(proposalId);
    }

    private StreamEvent keep(VersionedTally read) {
        StreamEvent event = event(read);
        if (read.view().state().equals(Phase.ACTIVE.name())) {
            running.put(
                    read.view().proposalId(), new CachedTallyEvent(event, read.view().endsAt()));
        }
        return event;
    }

    private StreamEvent event(VersionedTally read) {
        return StreamEvent.of(
                StreamEvent.idOf(json.write(read.view().withoutTime())),
                eventCounter.incrementAndGet(),
                read.version(),
                json.write(read.view()),
                read.isFinal());
    }
}
