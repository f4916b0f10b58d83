package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.cache.spec.CacheEntry;
import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.time.Micros;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Serves running tallies from a cache of ready-made responses. The primary's counters are read once
 * per interval, however many callers there are.
 */
@Startup
@ApplicationScoped
public class TallyService {
    private static final long MAX_BYTES = 16L << 20;
    private static final int TALLIES_TO_PRELOAD = 50;

    private final TieredCache<UUID, PreparedResponse> cache;
    private final ResponseCacheFactory responses;
    private final BallotBoxes boxes;
    private final Freshness freshness;
    private final PrimaryFirstReads reads;
    private final Clock clock;
    private final Timer ages;
    private final ReplicaReads replica;

    TallyService(
            CacheRegistry caches,
            ResponseCacheFactory responses,
            BallotBoxes boxes,
            TallyConfig config,
            Freshness freshness,
            PrimaryFirstReads reads,
            Clock clock,
            MeterRegistry metrics,
            ReplicaReads replica) {
        this.replica = replica;
        this.responses = responses;
        this.boxes = boxes;
        this.freshness = freshness;
        this.reads = reads;
        this.clock = clock;
        ages = metrics.timer("dao.tally.age");
        cache =
                caches.create(
                        ResponseCacheFactory.<UUID>named("tally", "a running tally")
                                .keyedBy("a proposal's id", UUID::fromString)
                                .expiringAfter(config.cached())
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(id -> List.of(Tags.of("tally", id)))
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(TALLIES_TO_PRELOAD)
                                .build());
    }

    /** The tally of a box, at least as fresh as the current request needs. */
    public PreparedResponse tally(Box box) {
        CacheEntry<PreparedResponse> tally = cache.get(box.proposalId(), freshness.required());
        long age = Micros.of(clock.instant()) - tally.version();
        ages.record(Math.max(0, age), TimeUnit.MICROSECONDS);
        return tally.find().orElseThrow();
    }

    private Versioned<Optional<PreparedResponse>> load(UUID proposalId, long required) {
        Optional<Box> box = boxes.find(proposalId);
        if (box.isEmpty()) {
            return new Versioned<>(Loader.UNCACHEABLE_VERSION, Optional.empty());
        }
        VersionedTally read = read(box.get(), required);
        return new Versioned<>(
                read.version(),
                Optional.of(responses.forEveryone(box.get().spaceId(), read.view())));
    }

    /** Reads the tally without a cache, with every commit up to {@code required} (microseconds). */
    public VersionedTally read(Box box, long required) {
        return reading(box, reads.read(required, connection -> TallySnapshot.find(connection, box)))
                .orElseThrow(() -> new IllegalStateException("the box is missing in the database"));
    }

    /**
     * Reads the tally from the replica, if that has every commit up to {@code required}, and the
     * box.
     */
    public VersionedTally readFromReplica(Box box, long required) {
        return reading(
                        box,
                        replica.read(required, connection -> TallySnapshot.find(connection, box)))
                .orElseGet(() -> read(box, required));
    }

    private Optional<VersionedTally> reading(Box box, Versioned<Optional<TallySnapshot>> read) {
        return read.value()
                .map(snapshot ->
                        new VersionedTally(
                                TallyView.of(
                                        box,
                                        snapshot,
                                        Micros.toInstant(read.version()),
                                        clock.instant()),
                                read.version(),
                                snapshot.status().isUnsealed()));
    }
}
