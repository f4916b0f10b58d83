package com.rechain.dao.user.spaces.voting.delegation.ranking;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Codec;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.time.Micros;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRows;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Caches the delegates of a space who receive the most weight. Computing a ranking reads all
 * delegations of the space, so it is cached until a delegation or weight changes, a member leaves,
 * or a delegation in it expires. If an invalidation is lost, the entry is stale for at most 30
 * seconds.
 *
 * <p>Topics and proposals without delegations of their own share the ranking of the whole space, so
 * requests for many of them cost nothing more. A process never computes the same ranking
 * concurrently.
 */
@Startup
@ApplicationScoped
public class DelegateRankingCache {
    static final int MAX_DELEGATES = 200;

    private static final Duration TTL = Duration.ofSeconds(30);
    private static final long MAX_BYTES = 8L << 20;
    private static final int WARMED_ENTRIES = 20;
    private final TieredCache<Key, DelegateRanking> cache;
    private final ReplicaReads reads;
    private final Freshness freshness;
    private final Clock clock;

    DelegateRankingCache(
            CacheRegistry caches,
            ReplicaReads reads,
            Freshness freshness,
            ObjectMapper json,
            Clock clock) {
        this.reads = reads;
        this.freshness = freshness;
        this.clock = clock;
        cache =
                caches.create(
                        CacheSpec.<Key, DelegateRanking>named("delegates")
                                .keyedBy(
                                        "the ids of a space and a proposal, and a topic",
                                        Key::parse)
                                .sharing(
                                        "the delegates with the most weight",
                                        Codec.json(json, DelegateRanking.class))
                                .expiringAfter(TTL)
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(DelegateRankingCache::tags)
                                .loadedBy(new SerializedLoader<>(this::load))
                                .oldWithoutPrimary()
                                .warmed(WARMED_ENTRIES)
                                .build());
    }

    /** A ranking for the whole space, or only for one proposal or topic. */
    private record Key(UUID spaceId, @Nullable UUID proposalId, @Nullable String topic) {
        static Key parse(String text) {
            String[] parts = text.split(" ", 3);
            return new Key(
                    UUID.fromString(parts[0]),
                    parts[1].isEmpty() ? null : UUID.fromString(parts[1]),
                    parts[2].isEmpty() ? null : parts[2]);
        }

        /** The text that {@link #parse} accepts. */
        @Override
        public String toString() {
            return "%s %s %s"
                    .formatted(
                            spaceId,
                            proposalId == null ? "" : proposalId,
                            topic == null ? "" : topic);
        }

        boolean isWholeSpace() {
            return proposalId == null && topic == null;
        }

        /** Drops the proposal or topic from the key if it has never had a delegation. */
        Key withoutUnused(Connection connection) throws SQLException {
            boolean proposal =
                    proposalId != null
                            && DelegateRankingRows.isUsed(
                                    connection, spaceId, new Scope.Proposal(proposalId));
            boolean label =
                    topic != null
                            && DelegateRankingRows.isUsed(
                                    connection, spaceId, new Scope.Topic(topic));
            return new Key(spaceId, proposal ? proposalId : null, label ? topic : null);
        }

        Occasion occasion() {
            return new Occasion(proposalId, topic == null ? List.of() : List.of(topic));
        }
    }

    /**
     * The delegates who receive the most weight now, at most {@link #MAX_DELEGATES}. Includes every
     * commit that the caller has already seen.
     *
     * @param topic normalized like a label
     */
    List<DelegateView> top(
            UUID spaceId, @Nullable UUID proposalId, @Nullable String topic, int limit) {
        Key asked = new Key(spaceId, proposalId, topic);
        Key key = asked.isWholeSpace() ? asked : reads.read(asked::withoutUnused);
        long minVersion = freshness.required();
        DelegateRanking ranking = ranking(key, minVersion);
        if (!clock.instant().isBefore(ranking.validUntil())) {
            long expired = Micros.of(ranking.validUntil());
            ranking = ranking(key, Math.max(minVersion, expired));
        }
        return ranking.first(limit);
    }

    private DelegateRanking ranking(Key key, long minVersion) {
        return cache.get(key, minVersion).find().orElseThrow();
    }

    private Versioned<Optional<DelegateRanking>> load(Key key, long minVersion) {
        Instant now = clock.instant();
        Versioned<DelegateRanking> found =
                reads.read(
                        minVersion,
                        c ->
                                DelegateRankingRows.top(
                                        c, key.spaceId(), key.occasion(), now, MAX_DELEGATES));
        // Cap the version at the expiry. With a fast clock, it would otherwise never reload.
        long version = Math.min(found.version(), Micros.of(found.value().validUntil()));
        return new Versioned<>(version, Optional.of(found.value()));
    }

    private static List<String> tags(Key key) {
        return List.of(DelegationRows.tag(key.spaceId()), WeightLedger.tag(key.spaceId()));
    }
}
