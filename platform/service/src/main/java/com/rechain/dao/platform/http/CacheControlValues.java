package com.rechain.dao.platform.http;

/** Values of {@code Cache-Control}: who may cache a response, and for how long. */
public final class CacheControlValues {
    /**
     * The same response for everyone. Caches keep it for a second. They may return an old one for
     * 30 more seconds while they fetch a new one, and for 300 seconds while the response is an
     * error. {@code s-maxage} is not used, because it forbids shared caches to return anything old
     * (RFC 9111, 5.2.2.10).
     */
    public static final String FOR_EVERYONE =
            "public, max-age=1, stale-while-revalidate=30, stale-if-error=300";

    /** Only the caller may cache the response, and must revalidate it before each use. */
    public static final String FOR_THE_CALLER = "private, no-cache";

    /** The response must not be cached. */
    public static final String NO_STORE = "private, no-store";

    private CacheControlValues() {}
}
