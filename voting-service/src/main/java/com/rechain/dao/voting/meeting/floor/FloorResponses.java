package com.rechain.dao.voting.meeting.floor;

import com.rechain.dao.platform.http.Caching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/** Builds uncacheable responses about the floor, the live state of a meeting. */
public final class FloorResponses {
    private FloorResponses() {}

    public static Response of(Object view) {
        return Response.ok(view).header(HttpHeaders.CACHE_CONTROL, Caching.NO_STORE).build();
    }
}
