package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCache;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.storage.replica.Versioned;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Caches serialized responses for non-private spaces and for the lists of public spaces. */
@Startup
@ApplicationScoped
public class PublicSpaceCache {
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final Duration ABSENT_FOR = Duration.ofSeconds(2);
    private static final long MAX_BYTES = 8L << 20;
    private static final int WARMED_ENTRIES = 100;
    public static final String LIST = "spaces";
    private static final String NEWEST = "newest";
    private static final String RANKED = "ranked";
    private static final String SHOWCASE = "showcase";

    private final ResponseCache<SpaceKey> spaces;
    private final ResponseCache<String> lists;
    private final ResponseCacheFactory responses;
    private final SpaceReads reads;
    private final DirectoryReads directory;

    PublicSpaceCache(ResponseCacheFactory responses, SpaceReads reads, DirectoryReads directory) {
        this.directory = directory;
        this.responses = responses;
        this.reads = reads;
        spaces =
                responses.create(
                        ResponseCacheFactory.<SpaceKey>named(
                                        "spaces", "a space that is not private")
                                .keyedBy("its id or slug", SpaceKey::parse)
                                .expiringAfter(TTL)
                                .cachingAbsenceFor(ABSENT_FOR)
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(key -> List.of(tag(key)))
                                .purgingAtTheEdge("space")
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(WARMED_ENTRIES)
                                .build());
        lists =
                responses.create(
                        ResponseCacheFactory.<String>named("space-lists", "the first public spaces")
                                .keyedBy("newest, ranked or showcase", text -> text)
                                .expiringAfter(TTL)
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(_ -> List.of(LIST))
                                .purgingAtTheEdge(LIST)
                                .loadedBy(this::loadList)
                                .oldWithoutPrimary()
                                .warmed(3)
                                .build());
    }

    /** The tags of all cache entries that show a space. */
    public static List<String> tagsOf(SpaceView space) {
        return List.of(Tags.of("space", space.id()), Tags.of("space", space.slug()), LIST);
    }

    /** The tags by which a CDN or proxy can purge responses about a space. */
    public static List<String> sharedCacheTags(UUID spaceId) {
        return List.of(Tags.of("space", spaceId));
    }

    public Optional<PreparedResponse> find(SpaceKey key) {
        return key instanceof SpaceKey.Invalid() ? Optional.empty() : spaces.find(key);
    }

    public PreparedResponse firstPage(boolean ranked) {
        return lists.find(ranked ? RANKED : NEWEST).orElseThrow();
    }

    public PreparedResponse showcase() {
        return lists.find(SHOWCASE).orElseThrow();
    }

    private static String tag(SpaceKey key) {
        return Tags.of("space", key);
    }

    private Versioned<Optional<PreparedResponse>> load(SpaceKey key, long minVersion) {
        Versioned<Optional<SpaceView>> space = reads.findNonPrivate(key, minVersion);
        return new Versioned<>(space.version(), space.value().map(this::response));
    }

    private Versioned<Optional<PreparedResponse>> loadList(String key, long minVersion) {
        Versioned<?> page =
                switch (key) {
                    case RANKED -> directory.firstPage(minVersion);
                    case SHOWCASE -> directory.showcase(minVersion);
                    default -> reads.list(minVersion, SpaceFilter.ALL, PageLimit.DEFAULT, null);
                };
        return new Versioned<>(
                page.version(),
                Optional.of(responses.forEveryone(PreparedResponse.EVERYWHERE, page.value())));
    }

    private PreparedResponse response(SpaceView space) {
        return PreparedResponse.plain(
                        PreparedResponse.FOREVER,
                        space.id(),
                        new EntityTag(space.version()).header(),
                        responses.write(space))
                .compressed();
    }
}
