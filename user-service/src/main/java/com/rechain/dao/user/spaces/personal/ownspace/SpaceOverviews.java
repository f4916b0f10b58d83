package com.rechain.dao.user.spaces.personal.ownspace;

import com.fasterxml.jackson.databind.node.NullNode;
import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.member.MemberChanges;
import com.rechain.dao.platform.request.Etags;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.personal.ownspace.SpaceOverview.OwnMembership;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds and caches the overview of a space. The JSON that all viewers share is cached once, and
 * the viewer's own membership is appended to it.
 */
@Startup
@ApplicationScoped
class SpaceOverviews {
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final long MAX_BYTES = 16L << 20;
    private static final int ENTRY_BYTES = 128;

    private final TieredCache<String, UUID> slugs;
    private final TieredCache<UUID, SharedOverviewJson> spaces;
    private final TieredCache<MemberKey, OwnMembership> members;
    private final MemberChanges changes;
    private final OwnSpacesReads reads;
    private final Freshness freshness;
    private final ResponseCacheFactory json;

    /** The overview JSON that all viewers share: everything before the membership value. */
    @SuppressWarnings("ArrayRecordComponent") // shared read-only bytes
    private record SharedOverviewJson(boolean isPrivate, byte[] beginning) {}

    private record MemberKey(UUID spaceId, UUID accountId) {
        static MemberKey parse(String text) {
            String[] ids = text.split(" ", 2);
            return new MemberKey(UUID.fromString(ids[0]), UUID.fromString(ids[1]));
        }

        List<String> tags() {
            return Stream.concat(
                            MemberChanges.tags(accountId).stream(),
                            Stream.of(WeightLedger.tag(spaceId)))
                    .toList();
        }

        /** The text that {@link #parse} accepts. */
        @Override
        public String toString() {
            return spaceId + " " + accountId;
        }
    }

    SpaceOverviews(
            CacheRegistry caches,
            MemberChanges changes,
            OwnSpacesReads reads,
            Freshness freshness,
            ResponseCacheFactory json) {
        this.changes = changes;
        this.reads = reads;
        this.freshness = freshness;
        this.json = json;
        slugs =
                caches.create(
                        withCachePolicy(
                                CacheSpec.<String, UUID>named("space-slugs")
                                        .keyedBy("a slug", slug -> slug)
                                        .holding("the id of its space", ENTRY_BYTES)
                                        .taggedBy(slug -> List.of(Tags.of("space", slug)))
                                        .loadedBy(reads::idOf)));
        spaces =
                caches.create(
                        withCachePolicy(
                                CacheSpec.<UUID, SharedOverviewJson>named("space-overviews")
                                        .keyedBy("a space's id", UUID::fromString)
                                        .holding(
                                                "the space with its settings",
                                                shared -> shared.beginning().length)
                                        .taggedBy(PublicSpaceCache::sharedCacheTags)
                                        .loadedBy(this::load)));
        members =
                caches.create(
                        withCachePolicy(
                                CacheSpec.<MemberKey, OwnMembership>named("own-memberships")
                                        .keyedBy("a space's id and a user's id", MemberKey::parse)
                                        .holding("the member's role and weight", ENTRY_BYTES)
                                        .taggedBy(MemberKey::tags)
                                        .loadedBy((key, minVersion) ->
                                                reads.membership(
                                                        key.spaceId(),
                                                        key.accountId(),
                                                        minVersion))));
    }

    private static <K, V> CacheSpec<K, V> withCachePolicy(CacheSpec.Builder<K, V> cache) {
        return cache.expiringAfter(TTL)
                .cachingAbsenceFor(Duration.ofSeconds(2))
                .keptUnderLease()
                .limitedToBytes(MAX_BYTES)
                .oldWithoutPrimary()
                .build();
    }

    /** A {@link SpaceOverview} as JSON; empty if the viewer may not see the space. */
    Optional<PreparedResponse> find(SpaceKey key, Optional<UUID> viewer) {
        return freshness.fromCache(
                minVersion -> idOf(key, minVersion).flatMap(id -> find(id, viewer, minVersion)));
    }

    private Optional<UUID> idOf(SpaceKey key, long minVersion) {
        return switch (key) {
            case SpaceKey.ById(UUID id) -> Optional.of(id);
            case SpaceKey.BySlug(String slug) -> slugs.get(slug, minVersion).find();
            case SpaceKey.Invalid() -> Optional.empty();
        };
    }

    private Optional<PreparedResponse> find(UUID id, Optional<UUID> viewer, long minVersion) {
        return spaces.get(id, minVersion)
                .find()
                .flatMap(space -> {
                    Optional<OwnMembership> own =
                            viewer.flatMap(account -> membership(id, account, minVersion));
                    return space.isPrivate() && own.isEmpty()
                            ? Optional.empty()
                            : Optional.of(response(id, space, own));
                });
    }

    private Optional<OwnMembership> membership(UUID spaceId, UUID accountId, long minVersion) {
        if (changes.isCacheUsable()) {
            return members.get(new MemberKey(spaceId, accountId), minVersion).find();
        }
        return reads.currentMembership(spaceId, accountId);
    }

    private PreparedResponse response(
            UUID id, SharedOverviewJson space, Optional<OwnMembership> own) {
        byte[] membership = json.write(own.<Object>map(one -> one).orElse(NullNode.instance));
        byte[] whole =
                ByteBuffer.allocate(space.beginning().length + membership.length + 1)
                        .put(space.beginning())
                        .put(membership)
                        .put((byte) '}')
                        .array();
        return PreparedResponse.plain(PreparedResponse.FOREVER, id, Etags.of(whole), whole);
    }

    private Versioned<Optional<SharedOverviewJson>> load(UUID id, long minVersion) {
        Versioned<Optional<SpaceOverview>> found = reads.withoutMembership(id, minVersion);
        return new Versioned<>(found.version(), found.value().map(this::sharedPart));
    }

    private SharedOverviewJson sharedPart(SpaceOverview overview) {
        byte[] whole = json.write(overview);
        return new SharedOverviewJson(
                overview.space().visibility() == Visibility.PRIVATE,
                Arrays.copyOf(whole, whole.length - "null}".length()));
    }
}
