package com.rechain.dao.voting.box.access;

import com.rechain.dao.platform.http.CacheControlValues;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Builds responses that no cache may store. */
public final class UncachedResponses {
    private UncachedResponses() {}

    public static Response ok(Object view) {
        return Response.ok(view)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }
}
