package com.rechain.dao.user.shared.web;

import com.rechain.dao.platform.http.CacheControlValues;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Responses with secrets or personal data, which neither browsers nor caches may store. */
public final class NoStoreResponses {
    private NoStoreResponses() {}

    public static Response ok(Object body) {
        return Response.ok(body).header(HttpHeaders.CACHE_CONTROL, "no-store").build();
    }

    /** Like {@link #ok}, and also marks the response as {@code private}. */
    public static Response okPrivate(Object body) {
        return Response.ok(body)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }
}
