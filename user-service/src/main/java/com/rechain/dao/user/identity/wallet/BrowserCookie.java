package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.user.identity.session.SessionConfig;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.NewCookie.SameSite;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/**
 * The cookie that ties sign-in messages to one browser. Neither scripts nor other sites can read or
 * send it.
 */
@Singleton
class BrowserCookie {
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{32}");

    private final boolean secure;
    private final String name;
    private final SecureRandom random = new SecureRandom();

    BrowserCookie(SessionConfig config) {
        secure = config.secureCookie();
        name = secure ? "__Host-dao_wallet" : "dao_wallet";
    }

    /**
     * The browser's random id, or a new one. It is kept, so that a second tab does not end a
     * message that waits for its signers.
     */
    String idOf(HttpHeaders headers) {
        Cookie cookie = headers.getCookies().get(name);
        if (cookie != null && FORM.matcher(cookie.getValue()).matches()) {
            return cookie.getValue();
        }
        return "%016x%016x".formatted(random.nextLong(), random.nextLong());
    }

    NewCookie of(String id) {
        return new NewCookie.Builder(name)
                .value(id)
                .path("/")
                .maxAge(Math.toIntExact(SignInMessages.VALID_FOR.toSeconds()))
                .secure(secure)
                .httpOnly(true)
                .sameSite(SameSite.STRICT)
                .build();
    }
}
