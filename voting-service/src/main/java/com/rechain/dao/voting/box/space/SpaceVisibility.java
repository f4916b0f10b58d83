package com.rechain.dao.voting.box.space;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.cache.spec.Codec;
import com.rechain.dao.platform.cache.spec.Loader;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Answers whether a space is private. If that is not known, the space counts as private. */
@Startup
@ApplicationScoped
public class SpaceVisibility {
    private static final String PRIVATE = "PRIVATE";
    private static final String FIND = "SELECT visibility FROM space_visibility WHERE space_id = ?";
    private static final String SPACE = "space";
    // Short, because a lost invalidation exposes a newly private space for this long.
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final long MAX_BYTES = 4_000_000;
    private static final int SPACES_TO_PRELOAD = 200;
    private static final Codec<Boolean> CODEC =
            new Codec<>(secret -> new byte[] {(byte) (secret ? 1 : 0)}, stored -> stored[0] != 0);

    private final TieredCache<UUID, Boolean> cache;
    private final ReplicaReads replica;
    private final UserServiceClient users;

    SpaceVisibility(CacheRegistry caches, ReplicaReads replica, UserServiceClient users) {
        this.replica = replica;
        this.users = users;
        cache =
                caches.create(
                        CacheSpec.<UUID, Boolean>named("space-visibility")
                                .keyedBy("a space's id", UUID::fromString)
                                .sharing("whether it is private", CODEC)
                                .expiringAfter(TTL)
                                .keptUnderLease()
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(id -> List.of(tag(id)))
                                .purgingAtTheEdge(SPACE)
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(SPACES_TO_PRELOAD)
                                .build());
    }

    /** The tag of cached responses that depend on the visibility of a space. */
    public static String tag(UUID spaceId) {
        return Tags.of(SPACE, spaceId);
    }

    public boolean isPrivate(UUID spaceId) {
        return cache.get(spaceId).orElse(true);
    }

    private Versioned<Optional<Boolean>> load(UUID spaceId, long requiredMicros) {
        Versioned<Optional<String>> known =
                replica.read(requiredMicros, connection -> find(connection, spaceId));
        // If the event has not arrived yet, user-service is asked.
        Optional<String> visibility = known.value().or(() -> fetchFromUserService(spaceId));
        return new Versioned<>(
                visibility.isPresent() ? known.version() : Loader.UNCACHEABLE_VERSION,
                visibility.map(PRIVATE::equals));
    }

    private Optional<String> fetchFromUserService(UUID spaceId) {
        return users.space(spaceId) instanceof SpaceLookup.Known space
                ? Optional.of(space.visibility())
                : Optional.empty();
    }

    /** Whether the space is in memory and public. Never blocks. */
    public boolean isKnownPublic(UUID spaceId) {
        return !cache.getIfInMemory(spaceId).orElse(true);
    }

    private static Optional<String> find(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(FIND, spaceId).first(connection, row -> row.getString(1));
    }
}
