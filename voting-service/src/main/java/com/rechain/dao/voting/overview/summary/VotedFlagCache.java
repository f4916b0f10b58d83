package com.rechain.dao.voting.overview.summary;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.CallerWriteTimes;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Finds the votes in which a caller has a ballot. Only the caller's own writes change that, so the
 * answers are cached until their next write.
 */
@ApplicationScoped
class VotedFlagCache {
    /**
     * The cache's size in entries of about 20 bytes: one per caller and vote, plus ten per caller.
     */
    private static final int MAX_ENTRIES = 500_000;

    private static final int MAX_VOTES_PER_CALLER = 500;

    private final Cache<UUID, VotedFlags> known =
            Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .maximumWeight(MAX_ENTRIES)
                    .<UUID, VotedFlags>weigher((_, one) -> 10 + one.voted().size())
                    .expireAfterWrite(AnnouncementLease.MAX_CACHE_AGE)
                    .build();
    private final CallerWriteTimes writes;
    private final Freshness freshness;
    private final ReplicaReads reads;

    private record VotedFlags(long version, Map<UUID, Boolean> voted) {}

    VotedFlagCache(CallerWriteTimes writes, Freshness freshness, ReplicaReads reads) {
        this.writes = writes;
        this.freshness = freshness;
        this.reads = reads;
    }

    /** Returns a predicate that tells, for these votes only, whether the caller has a ballot. */
    Predicate<UUID> hasVotedIn(UUID callerId, List<UUID> ids) {
        long requiredMicros = freshness.required();
        VotedFlags cached = known.getIfPresent(callerId);
        if (cached == null
                || cached.version() <= Math.max(requiredMicros, writes.unchangedSince(callerId))
                || (cached.voted().size() > MAX_VOTES_PER_CALLER
                        && !cached.voted().keySet().containsAll(ids))) {
            cached = new VotedFlags(Long.MAX_VALUE, Map.of());
        }
        Map<UUID, Boolean> voted =
                cached.voted().keySet().containsAll(ids)
                        ? cached.voted()
                        : load(callerId, ids, cached, requiredMicros);
        return id -> voted.getOrDefault(id, false);
    }

    private Map<UUID, Boolean> load(
            UUID callerId, List<UUID> ids, VotedFlags before, long requiredMicros) {
        Versioned<List<UUID>> found =
                reads.read(
                        requiredMicros, connection -> SummaryRows.voted(connection, callerId, ids));
        Map<UUID, Boolean> voted = new HashMap<>(before.voted());
        ids.forEach(id -> voted.put(id, found.value().contains(id)));
        known.put(
                callerId,
                new VotedFlags(Math.min(before.version(), found.version()), Map.copyOf(voted)));
        return voted;
    }
}
