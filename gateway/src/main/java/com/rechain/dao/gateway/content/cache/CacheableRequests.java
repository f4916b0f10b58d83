package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.route.Route;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/**
 * Decides which requests use the cache: only requests that are the same for every anonymous caller.
 * A request with an access token, a cookie, a range or an origin, for example, may get an
 * individual response.
 *
 * <p>For a cacheable request the service receives only the parts that are in the {@link CacheKey},
 * so no caller can change the response that others get.
 */
final class CacheableRequests {
    private static final CharSequence FRESHNESS = HttpHeaders.createOptimized("Freshness-Token");

    /** With one of these headers the response can be different for each caller. */
    private static final CharSequence[] PER_CALLER_HEADERS = {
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

    /** Whether the response may be shared with other callers. */
    static boolean isShareable(Call call, Route route) {
        if (call.hasBody() || !route.shared()) {
            return false;
        }
        MultiMap headers = call.request().headers();
        for (CharSequence name : PER_CALLER_HEADERS) {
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

    /** Whether the caller demands a newly fetched response with {@code no-cache}. */
    static boolean demandsRevalidation(Call call) {
        return contains(call.request().headers().get(HttpHeaders.CACHE_CONTROL), "no-cache");
    }

    // Services send only JSON. Other types bypass the cache and get the service's error.
    private static boolean acceptsJson(@Nullable String accept) {
        return accept == null || accept.contains("*/*") || accept.contains("json");
    }

    private static boolean contains(@Nullable String cacheControl, String directive) {
        return cacheControl != null && cacheControl.contains(directive);
    }
}
