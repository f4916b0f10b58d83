package com.rechain.dao.platform.storage.replica.freshness;

import com.rechain.dao.platform.http.CacheControlValues;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;

/**
 * Keeps responses to signed-in callers out of shared caches, even public ones: such a caller may
 * write, and must then read what it wrote. For other callers, adds the request headers that a
 * public response depends on to {@code Vary}.
 */
@Provider
public class PublicResponsesFilter implements ContainerResponseFilter {
    private static final String DEPENDS_ON =
            HttpHeaders.AUTHORIZATION + ", " + FreshnessToken.HEADER;

    /**
     * An immutable response, such as a picture under its key, depends neither on callers nor on
     * time.
     */
    private static final String IMMUTABLE = "immutable";

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        String declared = response.getHeaderString(HttpHeaders.CACHE_CONTROL);
        if (declared == null || !declared.startsWith("public") || declared.contains(IMMUTABLE)) {
            return;
        }
        if (request.getHeaders().containsKey(HttpHeaders.AUTHORIZATION)) {
            response.getHeaders()
                    .putSingle(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_THE_CALLER);
        }
        String varies = response.getHeaderString(HttpHeaders.VARY);
        response.getHeaders()
                .putSingle(
                        HttpHeaders.VARY, varies == null ? DEPENDS_ON : varies + ", " + DEPENDS_ON);
    }
}
