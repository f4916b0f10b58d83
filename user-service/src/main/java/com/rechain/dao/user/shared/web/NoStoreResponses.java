package com.rechain.dao.user.shared.web;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Responses with secrets or personal data, which neither browsers nor caches may store. */
public final class NoStoreResponses {
    private NoStoreResponses() {}

    public static Response ok(Object body) {
        return Response.ok(body).header(HttpHeaders.CACHE_CONTROL, "no-store").build();
    }
}
