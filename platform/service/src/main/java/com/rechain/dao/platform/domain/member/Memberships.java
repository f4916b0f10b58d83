package com.rechain.dao.platform.domain.member;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.Versioned;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Looks up a person's memberships: in the local cache while it has missed no change, and otherwise
 * in user-service.
 */
@ApplicationScoped
public class Memberships {
    private static final int BYTES_OF_A_SPACE = 120;
    private static final long MAX_BYTES = 16_000_000;

    private final TieredCache<UUID, List<JoinedSpace>> cache;
    private final MemberChanges changes;
    private final UserServiceClient users;
    private final PrimaryTime time;

    Memberships(
            CacheRegistry caches,
            MemberChanges changes,
            UserServiceClient users,
            PrimaryTime time) {
        this.changes = changes;
        this.users = users;
        this.time = time;
        cache =
                caches.create(
                        CacheSpec.<UUID, List<JoinedSpace>>named("space-members")
                                .keyedBy("a user's id", UUID::fromString)
                                .holding(
                                        "the user's spaces and roles",
                                        spaces -> BYTES_OF_A_SPACE * (1 + spaces.size()))
                                .expiringAfter(AnnouncementLease.MAX_CACHE_AGE)
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(MemberChanges::tags)
                                .loadedBy(this::load)
                                .build());
    }

    /** The spaces of a person; empty if user-service does not answer. */
    public Optional<List<JoinedSpace>> spacesOf(UUID userId) {
        MemoryFirst.leaveEventLoop();
        return changes.isCacheUsable() ? cache.get(userId) : users.spacesOf(userId);
    }

    /** Like {@link UserServiceClient#membership}. */
    public Membership find(UUID spaceId, UUID userId) {
        return cached(spaceId, userId).orElseGet(() -> users.membership(spaceId, userId));
    }

    /** Like {@link UserServiceClient#exactMembership}. */
    public Membership exact(UUID spaceId, UUID userId) {
        return cached(spaceId, userId).orElseGet(() -> users.exactMembership(spaceId, userId));
    }

    /** Whether the local cache has this membership. Never blocks. */
    public boolean isKnownMember(UUID spaceId, UUID userId) {
        return changes.isCacheUsable()
                && cache.getIfInMemory(userId)
                        .flatMap(spaces -> member(spaces, spaceId))
                        .isPresent();
    }

    /** The cached membership; empty for non-members, for whom user-service is asked. */
    private Optional<Membership> cached(UUID spaceId, UUID userId) {
        Optional<Membership> member =
                changes.isCacheUsable()
                        ? cache.get(userId).flatMap(spaces -> member(spaces, spaceId))
                        : Optional.empty();
        if (member.isEmpty()) {
            MemoryFirst.leaveEventLoop();
        }
        return member;
    }

    private static Optional<Membership> member(List<JoinedSpace> spaces, UUID spaceId) {
        return spaces.stream()
                .filter(space -> space.spaceId().equals(spaceId))
                .findFirst()
                .flatMap(space -> SpaceRole.named(space.role()))
                .map(Membership.Member::new);
    }

    private Versioned<Optional<List<JoinedSpace>>> load(UUID userId, long required) {
        long version = time.earliestAfter(required);
        Optional<List<JoinedSpace>> spaces = users.spacesOf(userId);
        return new Versioned<>(spaces.isPresent() ? version : Loader.UNCACHEABLE_VERSION, spaces);
    }
}
