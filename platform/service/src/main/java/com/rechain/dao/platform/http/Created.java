package com.rechain.dao.platform.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/**
 * Builds a 201 response whose Location is only a path, so it is valid on any host (RFC 9110,
 * 10.2.2). JAX-RS would add this service's host, which clients outside the cluster cannot reach.
 */
public final class Created {
    private Created() {}

    public static Response.ResponseBuilder at(String path) {
        return Response.status(Response.Status.CREATED).header(HttpHeaders.LOCATION, path);
    }
}
