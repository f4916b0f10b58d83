package com.rechain.dao.gateway.content.page.memory;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.MemberWatch;
import com.rechain.dao.platform.lease.PartMark;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches the service responses that pages are built from, and serves each only to the users that
 * its caching rules ({@link PartMark}) allow. Shared by all event loops; never blocks.
 *
 * @param <T> the cached form of a response
 */
public final class PartMemory<T> {
    private static final long ALLOWED_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int ENTRY_BYTES = 300;
    private static final int TAG_BYTES = 90;

    private final Changes changes;
    private final Cache<Key, Kept<T>> entries;

    /**
     * The user who requests a part.
     *
     * @param memberOf the space of the page, if the caller is known to be a member of it
     */
    public record Reader(UUID userId, @Nullable String memberOf) {}

    /** Which service a response came from, when it was requested, and its caching rules. */
    public record Source(Service service, long askedAt, PartMark mark) {}

    /** A cache key: the URL, and the user; {@code userId} is null for a shared response. */
    private record Key(@Nullable UUID userId, String address) {}

    private record Kept<T>(T value, Source source, List<String> tags) {}

    public PartMemory(Changes changes, long maxBytes, ToIntFunction<T> bytes) {
        this.changes = changes;
        entries =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .maximumWeight(maxBytes)
                        .weigher((Key key, Kept<T> kept) ->
                                ENTRY_BYTES
                                        + key.address().length()
                                        + TAG_BYTES * kept.tags().size()
                                        + bytes.applyAsInt(kept.value()))
                        .expireAfterWrite(AnnouncementLease.LONGEST_KEPT)
                        .build();
    }

    /** The time to put into the {@link Source} of a request that is sent now. */
    public long now() {
        return changes.now();
    }

    /** Caches a response that was fetched for {@code userId}. */
    public void keep(String address, UUID userId, T value, Source source) {
        if (!Changes.SERVICES.contains(source.service())) {
            return;
        }
        List<String> tags = source.mark().tags();
        if (source.mark().readers().equals(PartMark.CALLER)) {
            List<String> all =
                    Stream.concat(tags.stream(), MemberWatch.tags(userId).stream()).toList();
            entries.put(new Key(userId, address), new Kept<>(value, source, all));
        } else {
            entries.put(new Key(null, address), new Kept<>(value, source, tags));
        }
    }

    /** The cached response, if it is current and this reader may see it; else null. */
    public @Nullable T find(String address, Reader reader) {
        Kept<T> kept = entries.getIfPresent(new Key(null, address));
        if (kept == null) {
            kept = entries.getIfPresent(new Key(reader.userId(), address));
        } else if (!isFor(kept.source().mark().readers(), reader)) {
            return null;
        }
        return kept != null && changes.hasValidLeases() && isCurrent(kept) ? kept.value() : null;
    }

    /** The space whose members share the cached response, even if stale; null if unknown. */
    public @Nullable String spaceOf(String address) {
        Kept<T> kept = entries.getIfPresent(new Key(null, address));
        return kept == null ? null : kept.source().mark().readers();
    }

    /** The approximate size of the cache in bytes. */
    public long bytes() {
        return entries.policy().eviction().orElseThrow().weightedSize().orElse(0);
    }

    private static boolean isFor(String readers, Reader reader) {
        return readers.equals(PartMark.ANYONE) || readers.equals(reader.memberOf());
    }

    private boolean isCurrent(Kept<T> kept) {
        Source source = kept.source();
        long age = changes.now() - source.askedAt();
        return (source.mark().mayLag() && age < ALLOWED_LAG_NANOS)
                || (age < TimeUnit.MILLISECONDS.toNanos(source.mark().millis())
                        && changes.isCurrent(source.service(), source.askedAt(), kept.tags()));
    }
}
