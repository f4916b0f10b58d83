package com.rechain.dao.platform.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Builds 200 responses that shared caches must not store. */
public final class Ok {
    private Ok() {}

    /** For secrets and personal data, which neither browsers nor caches may store. */
    public static Response noStore(Object body) {
        return withCacheControl(body, "no-store");
    }

    /** Like {@link #noStore}, and also marks the response as {@code private}. */
    public static Response privateNoStore(Object body) {
        return withCacheControl(body, CacheControlValues.NO_STORE);
    }

    /** Only the caller may cache the response, and must revalidate it before each use. */
    public static Response forTheCaller(Object body) {
        return withCacheControl(body, CacheControlValues.FOR_THE_CALLER);
    }

    private static Response withCacheControl(Object body, String value) {
        return Response.ok(body).header(HttpHeaders.CACHE_CONTROL, value).build();
    }
}
