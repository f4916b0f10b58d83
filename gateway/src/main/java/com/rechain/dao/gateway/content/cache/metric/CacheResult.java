package com.rechain.dao.gateway.content.cache.metric;

import io.vertx.core.http.HttpHeaders;
import java.util.Locale;

/**
 * How the cache handled a request. The constant's name appears in metrics, and its text in the
 * {@code Cache-Status} header (RFC 9211).
 */
public enum CacheResult {
    /** Sent a fresh response. */
    HIT("hit"),
    /** Sent a stale response, and fetches a new one. */
    STALE("hit"),
    /** Sent a stale response instead of an error. */
    STAND_IN("hit"),
    /** Fetched the response for this request. */
    MISS("fwd=miss"),
    /** Waited for a fetch that another request had started. */
    COLLAPSED("fwd=miss; collapsed"),
    /** Forwarded the request, because the last response could not be stored. */
    PASS("fwd=miss; detail=unshareable"),
    /** Forwarded the request after it had waited too long for another one's fetch. */
    IMPATIENT("fwd=miss; detail=waited"),
    /** Forwarded the request, because the response may be only for this caller. */
    BYPASS("fwd=bypass");

    private static final String GATEWAY = "gateway; ";

    private final CharSequence field;

    CacheResult(String status) {
        this.field = HttpHeaders.createOptimized(GATEWAY + status);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public CharSequence headerValue() {
        return field;
    }

    /** The {@code Cache-Status} value for a response that is {@code seconds} stale. */
    public CharSequence headerValue(long seconds) {
        return field + "; ttl=-" + seconds;
    }
}
