package com.rechain.dao.voting.box;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.proposalservice.ProposalPublished;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.voting.box.kind.PublicationOrder;
import com.rechain.dao.voting.box.proposal.ProposalServiceClient;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds and caches the ballot box of a proposal. A box is immutable, so a cached copy is never
 * stale. If a proposal's event has not arrived yet, fetches the proposal from proposal-service and
 * stores its box. If that service is down, the proposal is unknown here until the event arrives.
 */
@Startup
@ApplicationScoped
public class BallotBoxes {
    // The estimated heap size of a box with its rules and choices.
    private static final int BYTES_PER_BOX = 4_096;
    private static final long MAX_BYTES = 10_000 * BYTES_PER_BOX;
    private static final int BOXES_TO_PRELOAD = 200;
    private static final long FIXED_VERSION = 1;

    private final TieredCache<UUID, Box> cache;
    private final ReplicaReads replica;
    private final Primary primary;
    private final PrimaryFirstReads primaryFirst;
    private final ProposalServiceClient proposals;
    private final PublicationOrder order;

    BallotBoxes(
            CacheRegistry caches,
            ReplicaReads replica,
            Primary primary,
            PrimaryFirstReads primaryFirst,
            ProposalServiceClient proposals,
            PublicationOrder order) {
        this.replica = replica;
        this.primary = primary;
        this.primaryFirst = primaryFirst;
        this.proposals = proposals;
        this.order = order;
        cache =
                caches.create(
                        CacheSpec.<UUID, Box>named("boxes")
                                .keyedBy("a proposal's id", UUID::fromString)
                                .holding("the frozen part of its box", BYTES_PER_BOX)
                                .expiringAfter(Duration.ofHours(1))
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(id -> List.of(tag(id)))
                                .loadedBy((id, _) -> load(id))
                                .warmed(BOXES_TO_PRELOAD)
                                .build());
    }

    /** The tag to invalidate when a box is deleted. */
    public static String tag(UUID proposalId) {
        return Tags.of("box", proposalId);
    }

    public Optional<Box> find(UUID proposalId) {
        return cache.get(proposalId);
    }

    /** Caches a box that this instance has just stored. */
    public void addToCache(Box box) {
        cache.putLocally(box.proposalId(), new Versioned<>(FIXED_VERSION, box));
    }

    /** The box if it is in memory. Never blocks. */
    public Optional<Box> findInMemory(UUID proposalId) {
        return cache.getIfInMemory(proposalId);
    }

    /**
     * The current status, from the primary; from a replica only if the primary is not available.
     */
    public Optional<BoxStatus> status(UUID proposalId) {
        return primaryFirst.read(connection -> BoxRows.status(connection, proposalId));
    }

    /** Whether choices and scores of this box are hidden at the moment. */
    public boolean isSealed(Box box) {
        return box.hidesUntilClose()
                && !status(box.proposalId()).map(BoxStatus::isUnsealed).orElse(false);
    }

    private Versioned<Optional<Box>> load(UUID proposalId) {
        // A replica may not have the box yet. If it has it, the box is right, because it never
        // changes.
        Optional<Box> found =
                replica.read(0, connection -> BoxRows.find(connection, proposalId)).value();
        if (found.isEmpty()) {
            found =
                    primaryFirst
                            .read(connection -> BoxRows.find(connection, proposalId))
                            .or(() -> create(proposalId));
        }
        return new Versioned<>(
                found.isPresent() ? FIXED_VERSION : Loader.UNCACHEABLE_VERSION, found);
    }

    /** Creates the box before its event arrives, if proposal-service has published the proposal. */
    private Optional<Box> create(UUID proposalId) {
        ProposalPublished published = proposals.published(proposalId).orElse(null);
        // ProposalEventHandler raises the alarm when the event of an invalid proposal arrives.
        if (published == null
                || !(BoxCreation.check(published) instanceof Parsed.Accepted<Box>(Box box))) {
            return Optional.empty();
        }
        order.beforePublishing(published);
        return Optional.of(
                primary.transact(connection -> BoxCreation.store(connection, box, published)));
    }
}
