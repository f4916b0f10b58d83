package com.rechain.dao.gateway.request.http;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lets people sign in while the web app runs in a frame of the Safe wallet's site. Browsers drop
 * SameSite=Strict cookies there, so this rewrites them as partitioned cookies, which exist only
 * within that site.
 */
final class FramedCookies {
    /**
     * The framed app sets this partitioned cookie. Its prefix keeps other hosts from setting it.
     */
    private static final Pattern FRAMED_COOKIE = Pattern.compile("(^|; ?)__Host-dao_framed=");

    private static final Pattern REPLACED = Pattern.compile("(?i); *(SameSite=\\w+|Secure)(?=;|$)");

    private FramedCookies() {}

    static void partition(MultiMap request, MultiMap response) {
        if (!response.contains(HttpHeaders.SET_COOKIE)
                || request.getAll(HttpHeaders.COOKIE).stream()
                        .noneMatch(FRAMED_COOKIE.asPredicate())) {
            return;
        }
        List<String> cookies = List.copyOf(response.getAll(HttpHeaders.SET_COOKIE));
        response.remove(HttpHeaders.SET_COOKIE);
        for (String cookie : cookies) {
            response.add(
                    HttpHeaders.SET_COOKIE,
                    REPLACED.matcher(cookie).replaceAll("")
                            + "; Secure; SameSite=None; Partitioned");
        }
    }
}
