package com.rechain.dao.proposal.space.directory;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Codec;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.space.DirectoryLookup;
import com.rechain.dao.proposal.space.SpaceReference;
import com.rechain.dao.proposal.space.SpaceVisibility;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds spaces: first in the cache, then in the table that events keep up to date. If the event of
 * a new space has not arrived yet, it asks user-service.
 */
@Startup
@ApplicationScoped
public class SpaceDirectory {
    private static final Duration NOT_FOUND_TTL = Duration.ofSeconds(1);
    private static final int PRELOADED_KEYS = 200;

    private final TieredCache<UUID, SpaceReference> cache;
    private final Invalidations invalidations;
    private final ReplicaReads reads;
    private final SpaceReferenceRepository references;
    private final UserServiceClient users;

    SpaceDirectory(
            CacheRegistry caches,
            Invalidations invalidations,
            ReplicaReads reads,
            SpaceReferenceRepository references,
            UserServiceClient users,
            ObjectMapper json,
            ProposalConfig config) {
        cache =
                caches.create(
                        CacheSpec.<UUID, SpaceReference>named("spaces")
                                .keyedBy("a space's id", UUID::fromString)
                                .sharing(
                                        "its slug, name, visibility and whether it is closed",
                                        Codec.json(json, SpaceReference.class))
                                .expiringAfter(config.cache().ttl())
                                .keptUnderLease()
                                .cachingAbsenceFor(NOT_FOUND_TTL)
                                .limitedToBytes(config.cache().maximumBytes())
                                .taggedBy(id -> List.of(tag(id)))
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(PRELOADED_KEYS)
                                .build());
        this.invalidations = invalidations;
        this.reads = reads;
        this.references = references;
        this.users = users;
    }

    /**
     * The space {@code id}. Do not call this in a transaction, because it may call user-service.
     */
    public DirectoryLookup find(UUID id) {
        return cache.get(id)
                .<DirectoryLookup>map(DirectoryLookup.Known::new)
                .orElseGet(() -> fetchAndStore(id));
    }

    private DirectoryLookup fetchAndStore(UUID id) {
        MemoryFirst.leaveEventLoop();
        return switch (users.spaceWithoutBulkhead(id)) {
            case SpaceLookup.Known space -> store(space);
            case SpaceLookup.NoSuchSpace _ -> new DirectoryLookup.NoSuchSpace();
            case SpaceLookup.Unknown _ -> new DirectoryLookup.Unknown();
        };
    }

    private DirectoryLookup store(SpaceLookup.Known found) {
        SpaceVisibility visibility;
        try {
            visibility = SpaceVisibility.valueOf(found.visibility());
        } catch (IllegalArgumentException _) {
            // A newer user-service sent an unknown visibility, so access cannot be decided.
            return new DirectoryLookup.Unknown();
        }
        SpaceReference space =
                new SpaceReference(
                        found.id(),
                        found.slug(),
                        found.name(),
                        visibility,
                        0,
                        found.closedReason());
        references.add(space);
        invalidations.now(List.of(tag(found.id())));
        return new DirectoryLookup.Known(space);
    }

    private Versioned<Optional<SpaceReference>> load(UUID id, long requiredMicros) {
        return reads.read(
                requiredMicros, connection -> SpaceReferenceRepository.find(connection, id));
    }

    private static String tag(UUID id) {
        return Tags.of("space", id);
    }
}
