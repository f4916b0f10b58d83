package com.rechain.dao.gateway.content.page.memory;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.MembershipInvalidator;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches the service responses that pages are built from, and serves each only to the users that
 * its caching rules ({@link PagePartCacheRules}) allow. Shared by all event loops; never blocks.
 *
 * @param <T> the cached form of a response
 */
public final class PagePartCache<T> {
    private static final long ALLOWED_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int ENTRY_BYTES = 300;
    private static final int TAG_BYTES = 90;

    private final PageInvalidations changes;
    private final Cache<Key, CachedPart<T>> entries;

    /**
     * The user who requests a part.
     *
     * @param memberOf the space of the page, if the caller is known to be a member of it
     */
    public record Reader(UUID userId, @Nullable String memberOf) {}

    /** Which service a response came from, when it was requested, and its caching rules. */
    public record Source(Service service, long requestedAtNanos, PagePartCacheRules cacheRules) {}

    /** A cache key: the URL, and the user; {@code userId} is null for a shared response. */
    private record Key(@Nullable UUID userId, String address) {}

    private record CachedPart<T>(T value, Source source, List<String> tags) {}

    public PagePartCache(PageInvalidations changes, long maxBytes, ToIntFunction<T> bytes) {
        this.changes = changes;
        entries =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .maximumWeight(maxBytes)
                        .weigher((Key key, CachedPart<T> kept) ->
                                ENTRY_BYTES
                                        + key.address().length()
                                        + TAG_BYTES * kept.tags().size()
                                        + bytes.applyAsInt(kept.value()))
                        .expireAfterWrite(AnnouncementLease.MAX_CACHE_AGE)
                        .build();
    }

    /** The time to put into the {@link Source} of a request that is sent now. */
    public long now() {
        return changes.now();
    }

    /** Caches a response that was fetched for {@code userId}. */
    public void put(String address, UUID userId, T value, Source source) {
        if (!PageInvalidations.SERVICES.contains(source.service())) {
            return;
        }
        List<String> tags = source.cacheRules().tags();
        if (source.cacheRules().readers().equals(PagePartCacheRules.CALLER)) {
            List<String> all =
                    Stream.concat(tags.stream(), MembershipInvalidator.tags(userId).stream())
                            .toList();
            entries.put(new Key(userId, address), new CachedPart<>(value, source, all));
        } else {
            entries.put(new Key(null, address), new CachedPart<>(value, source, tags));
        }
    }

    /** The cached response, if it is current and this reader may see it; else null. */
    public @Nullable T find(String address, Reader reader) {
        CachedPart<T> kept = entries.getIfPresent(new Key(null, address));
        if (kept == null) {
            kept = entries.getIfPresent(new Key(reader.userId(), address));
        } else if (!isFor(kept.source().cacheRules().readers(), reader)) {
            return null;
        }
        return kept != null && changes.hasValidLeases() && isCurrent(kept) ? kept.value() : null;
    }

    /** The space whose members share the cached response, even if stale; null if unknown. */
    public @Nullable String spaceOf(String address) {
        CachedPart<T> kept = entries.getIfPresent(new Key(null, address));
        return kept == null ? null : kept.source().cacheRules().readers();
    }

    /** The approximate size of the cache in bytes. */
    public long bytes() {
        return entries.policy().eviction().orElseThrow().weightedSize().orElse(0);
    }

    private static boolean isFor(String readers, Reader reader) {
        return readers.equals(PagePartCacheRules.ANYONE) || readers.equals(reader.memberOf());
    }

    private boolean isCurrent(CachedPart<T> kept) {
        Source source = kept.source();
        long age = changes.now() - source.requestedAtNanos();
        return (source.cacheRules().mayLag() && age < ALLOWED_LAG_NANOS)
                || (age < TimeUnit.MILLISECONDS.toNanos(source.cacheRules().millis())
                        && changes.isCurrent(
                                source.service(), source.requestedAtNanos(), kept.tags()));
    }
}
