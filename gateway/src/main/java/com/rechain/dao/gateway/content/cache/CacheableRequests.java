package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.route.Route;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/**
 * Decides which requests use the cache: those that any anonymous caller could send in the same way.
 * Others may get a response that is only for them, for example because of a token, a cookie, a
 * range or an origin.
 *
 * <p>For a cacheable request the service receives only what is part of the {@link CacheKey}. So no
 * caller can change the response that others get.
 */
final class CacheableRequests {
    private static final CharSequence FRESHNESS = HttpHeaders.createOptimized("Freshness-Token");

    /** With one of these headers the response can be different for each caller. */
    private static final CharSequence[] INDIVIDUAL = {
        HttpHeaders.AUTHORIZATION,
        FRESHNESS,
        HttpHeaders.COOKIE,
        HttpHeaders.createOptimized("Range"),
        HttpHeaders.IF_MATCH,
        HttpHeaders.IF_MODIFIED_SINCE,
        HttpHeaders.createOptimized("If-Unmodified-Since"),
        HttpHeaders.ORIGIN
    };

    private CacheableRequests() {}

    /** Whether the response to {@code call} on {@code route} may be shared with other callers. */
    static boolean test(Call call, Route route) {
        if (call.hasBody() || !route.shared()) {
            return false;
        }
        MultiMap headers = call.request().headers();
        for (CharSequence name : INDIVIDUAL) {
            if (headers.contains(name)) {
                return false;
            }
        }
        return acceptsJson(headers.get(HttpHeaders.ACCEPT))
                && !contains(headers.get(HttpHeaders.CACHE_CONTROL), "no-store");
    }

    static boolean isRead(Call call) {
        return call.request().method() == HttpMethod.GET;
    }

    /** Whether the caller asks for a response that is fetched for this request. */
    static boolean wantsNew(Call call) {
        return contains(call.request().headers().get(HttpHeaders.CACHE_CONTROL), "no-cache");
    }

    // Services send only JSON. For other types the service responds with the error itself.
    private static boolean acceptsJson(@Nullable String accept) {
        return accept == null || accept.contains("*/*") || accept.contains("json");
    }

    private static boolean contains(@Nullable String cacheControl, String directive) {
        return cacheControl != null && cacheControl.contains(directive);
    }
}
