package com.rechain.dao.user.shared.web;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Protects routes that use a cookie from cross-site request forgery: finds out whether a request
 * comes from our own pages or a program, and not from another site.
 */
public final class SameOrigin {
    /** A header that HTML forms cannot set. Programs other than browsers send it with any value. */
    public static final String CUSTOM_HEADER = "X-Requested-With";

    private SameOrigin() {}

    /** Whether {@code request} may use the cookie. */
    public static boolean isSatisfiedBy(HttpServerRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return site.equals("same-origin");
        }
        String origin = request.getHeader("Origin");
        if (origin != null) {
            return isOwn(origin, request.authority());
        }
        String custom = request.getHeader(CUSTOM_HEADER);
        return custom != null && !custom.isBlank();
    }

    private static boolean isOwn(String origin, @Nullable HostAndPort authority) {
        try {
            String host = URI.create(origin).getAuthority();
            return authority != null && host != null && host.equalsIgnoreCase(authority.toString());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
