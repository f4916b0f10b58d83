package com.rechain.dao.voting.overview.summary;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.BatchLoader;
import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.time.Micros;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.counting.tally.CounterBatch;
import com.rechain.dao.voting.counting.tally.TallyConfig;
import com.rechain.dao.voting.counting.tally.TallyService;
import com.rechain.dao.voting.counting.tally.TallyView;
import com.rechain.dao.voting.counting.tally.VersionedTally;
import com.rechain.dao.voting.overview.summary.ListedVote.Source;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Caches the vote summaries that all readers share. A changed one is reread from the replica, at
 * most once a second, with at most three statements for a whole list.
 */
@Startup
@ApplicationScoped
public class SharedSummaries {
    private static final long RELOAD_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration TTL = Duration.ofSeconds(1);
    private static final int BYTES_PER_SUMMARY = 1_500;
    private static final long MAX_BYTES = 16L << 20;

    private final TieredCache<UUID, CachedSummary> cache;
    private final BatchLoader<UUID, CachedSummary> loader = this::load;
    private final ReplicaReads reads;
    private final Freshness freshness;
    private final TallyService tallies;
    private final VoteAuthors authors;
    private final ObjectMapper json;
    private final Clock clock;
    private final long oldestTallyMicros;
    private final VoteChanges changes;

    /**
     * A summary for a reader without a ballot.
     *
     * @param asOf the time up to which it includes all ballots, in microseconds
     * @param steadyUntil the time until which only an announced change can outdate it
     */
    record CachedSummary(Box box, VoteSummary summary, long asOf, Instant steadyUntil) {}

    private record Figures(
            List<ListedVote> votes, CounterBatch counters, Map<UUID, String> results) {}

    SharedSummaries(
            CacheRegistry caches,
            ReplicaReads reads,
            Freshness freshness,
            TallyService tallies,
            TallyConfig config,
            VoteAuthors authors,
            ObjectMapper json,
            Clock clock,
            VoteChanges changes) {
        this.changes = changes;
        this.reads = reads;
        this.freshness = freshness;
        this.tallies = tallies;
        this.authors = authors;
        this.json = json;
        this.clock = clock;
        oldestTallyMicros = 2 * config.cached().toNanos() / 1_000;
        cache =
                caches.create(
                        CacheSpec.<UUID, CachedSummary>named("vote-summaries")
                                .keyedBy("a proposal's id", UUID::fromString)
                                .holding("how its vote stands", BYTES_PER_SUMMARY)
                                .expiringAfter(TTL)
                                .keptUnderLease()
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(id -> List.of(Tags.of("summary", id)))
                                .loadedBy(loader.single())
                                .oldWithoutPrimary()
                                .build());
    }

    /** The summaries in the order of {@code ids}, without the votes that are unknown. */
    Collection<CachedSummary> find(List<UUID> ids) {
        Instant now = clock.instant();
        return freshness
                .fromCache(requiredMicros ->
                        cache.getAll(ids, requiredMicros, entry -> isUsable(entry, now), loader))
                .values();
    }

    /**
     * Reads the tallies of running votes in one batch, and refreshes their cached summaries. Omits
     * votes whose tally needs more than their counters.
     */
    public List<VersionedTally> readTallies(List<UUID> ids, long requiredMicros) {
        Instant now = clock.instant();
        Versioned<Figures> read =
                reads.read(requiredMicros, connection -> figures(connection, ids, now));
        Instant asOf = Micros.toInstant(read.version());
        List<VersionedTally> readings = new ArrayList<>();
        for (ListedVote vote : read.value().votes()) {
            if (vote.sourceAt(now) == Source.COUNTERS) {
                TallyView view =
                        read.value()
                                .counters()
                                .tally(vote.box(), vote.status(), vote.eligible(), asOf, now);
                readings.add(new VersionedTally(view, read.version(), false));
                authors.findInMemory(vote.id())
                        .map(author ->
                                new Versioned<>(
                                        read.version(), summarized(vote, author, read, now)))
                        .ifPresent(summary -> cache.putLocally(vote.id(), summary));
            }
        }
        return readings;
    }

    /** The time until which only an announced change outdates a summary; the epoch if one has. */
    Instant steadyUntil(CachedSummary held) {
        return changes.changedAt(held.box().proposalId()) < held.asOf()
                ? held.steadyUntil()
                : Instant.EPOCH;
    }

    private boolean isUsable(CacheEntry<CachedSummary> entry, Instant now) {
        return System.nanoTime() - entry.arrivedAt() < RELOAD_PAUSE_NANOS
                || now.isBefore(steadyUntil(entry.find().orElseThrow()));
    }

    private Versioned<Map<UUID, CachedSummary>> load(List<UUID> ids, long requiredMicros) {
        Instant now = clock.instant();
        Versioned<Figures> read =
                reads.read(requiredMicros, connection -> figures(connection, ids, now));
        List<ListedVote> votes = read.value().votes();
        Map<UUID, UUID> authorIds = authors.find(votes.stream().map(ListedVote::id).toList());
        Map<UUID, CachedSummary> found = new HashMap<>();
        votes.forEach(vote ->
                found.put(vote.id(), summarized(vote, authorIds.get(vote.id()), read, now)));
        return new Versioned<>(read.version(), found);
    }

    private CachedSummary summarized(
            ListedVote vote, @Nullable UUID authorId, Versioned<Figures> read, Instant now) {
        VoteSummary summary =
                new VoteSummary(
                        vote.id(),
                        authorId,
                        vote.box().rules().system().code(),
                        vote.status().nameAt(now),
                        false,
                        vote.isHidden(),
                        standing(vote, read.value(), now));
        long asOf =
                read.version()
                        - (vote.sourceAt(now) == Source.CACHED_TALLY ? oldestTallyMicros : 0);
        return new CachedSummary(
                vote.box(), summary, asOf, authorId == null ? now : vote.steadyUntil(now));
    }

    private static Figures figures(Connection connection, List<UUID> ids, Instant now)
            throws SQLException {
        List<ListedVote> votes = SummaryRows.votes(connection, ids);
        return new Figures(
                votes,
                CounterBatch.read(connection, idsWith(Source.COUNTERS, votes, now)),
                SummaryRows.results(connection, idsWith(Source.RESULT, votes, now)));
    }

    private static List<UUID> idsWith(Source source, List<ListedVote> votes, Instant now) {
        return votes.stream()
                .filter(vote -> vote.sourceAt(now) == source)
                .map(ListedVote::id)
                .toList();
    }

    private @Nullable VoteStanding standing(ListedVote vote, Figures figures, Instant now) {
        Box box = vote.box();
        long voters = vote.eligible().voters();
        String result = figures.results().get(vote.id());
        return switch (vote.sourceAt(now)) {
            case NONE -> null;
            case COUNTERS ->
                    VoteStanding.ofTally(
                            figures.counters().tally(box, vote.status(), vote.eligible(), now, now),
                            voters);
            case CACHED_TALLY -> VoteStanding.ofTally(cachedTally(box), voters);
            case RESULT ->
                    result == null
                            ? null
                            : VoteStanding.ofResult(
                                    StrictJson.parse(result).orElseThrow(), box.choices());
        };
    }

    private TallyView cachedTally(Box box) {
        try {
            return json.readValue(tallies.tally(box).json(), TallyView.class);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read a cached tally", e);
        }
    }
}
