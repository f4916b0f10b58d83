package com.rechain.dao.user.identity.oidc.page;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/**
 * Builds the response for a {@link PageHtml} page. The page's URL contains secrets, so caching and
 * the referrer are disabled.
 */
public final class PageResponses {
    public static final String HTML = "text/html;charset=UTF-8";

    private PageResponses() {}

    public static Response of(int status, String html) {
        return Response.status(status)
                .type(HTML)
                .entity(html)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_LANGUAGE)
                .header("Content-Security-Policy", PageHtml.CONTENT_SECURITY_POLICY)
                .header("Referrer-Policy", "no-referrer")
                .build();
    }
}
