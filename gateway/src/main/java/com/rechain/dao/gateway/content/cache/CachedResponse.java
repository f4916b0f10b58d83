package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.content.cache.purge.PurgeHistory;
import com.rechain.dao.platform.request.IfNoneMatch;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A stored response: the headers that are the same for all callers, and the body. All event loops
 * share it. Immutable, except for the number of the last purge it was checked against.
 */
final class CachedResponse implements CacheEntry {
    private static final int OVERHEAD = 512;

    private final Content content;
    private final ResponseLifetime freshness;
    private final long createdAt;
    private final long purgesBefore;
    private volatile long checkedPurges;

    /**
     * The status, headers and body that are sent to callers.
     *
     * @param headers the headers of a response with the body
     * @param notModifiedHeaders the headers of a 304, for callers whose copy is current
     */
    record Content(
            int status,
            MultiMap headers,
            MultiMap notModifiedHeaders,
            Buffer body,
            String etag,
            String[] tags) {}

    /**
     * @param now when the response arrived, by {@link System#nanoTime}
     * @param purgesBefore the purge count when the response was requested
     */
    CachedResponse(Content content, ResponseLifetime freshness, long now, long purgesBefore) {
        this.content = content;
        this.freshness = freshness;
        this.createdAt = now - TimeUnit.MILLISECONDS.toNanos(freshness.age());
        this.purgesBefore = purgesBefore;
        this.checkedPurges = purgesBefore;
    }

    /** The same content with a new lifetime, after the service has confirmed it. */
    CachedResponse revalidated(ResponseLifetime newFreshness, long now, long purges) {
        return new CachedResponse(content, newFreshness, now, purges);
    }

    Content content() {
        return content;
    }

    /** How many purges (cache invalidations) preceded the request for this response. */
    long purgesBefore() {
        return purgesBefore;
    }

    /** Whether the response was purged after it had been requested. */
    boolean isOutdated(PurgeHistory purges) {
        long purgeCount = purges.count();
        if (checkedPurges == purgeCount) {
            return false;
        }
        if (purges.purgedSince(purgesBefore, content.tags())) {
            return true;
        }
        checkedPurges = purgeCount;
        return false;
    }

    /** The response's age in whole seconds. */
    long age(long now) {
        return TimeUnit.NANOSECONDS.toSeconds(now - createdAt);
    }

    /** For how many seconds the response has been stale, rounded up. */
    long secondsStale(long now) {
        return TimeUnit.MILLISECONDS.toSeconds(ageMillis(now) - freshness.fresh() + 999);
    }

    boolean isFresh(long now) {
        return ageMillis(now) < freshness.fresh();
    }

    /** Whether the response may be sent while a new one is fetched. */
    boolean isUsableWhileFetching(long now) {
        return ageMillis(now) < freshness.stale();
    }

    /** Whether the response may be sent instead of an error. */
    boolean isUsableOnError(long now) {
        return ageMillis(now) < freshness.onError();
    }

    @Override
    public long lifeNanos() {
        return TimeUnit.MILLISECONDS.toNanos(freshness.maxUsableAge() - freshness.age());
    }

    @Override
    public int weight(CacheKey key) {
        int weight = OVERHEAD + key.uri().length() + content.body().length();
        for (Map.Entry<String, String> field : content.headers()) {
            weight += field.getKey().length() + field.getValue().length();
        }
        return weight;
    }

    /** Whether the caller's copy, named by {@code ifNoneMatch}, is current (RFC 9110, 13.1.2). */
    boolean matches(String ifNoneMatch) {
        return content.status() == 200 && IfNoneMatch.matches(ifNoneMatch, content.etag());
    }

    boolean hasEntityTag() {
        return content.headers().contains(HttpHeaders.ETAG);
    }

    private long ageMillis(long now) {
        return TimeUnit.NANOSECONDS.toMillis(now - createdAt);
    }
}
