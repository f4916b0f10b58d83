package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.user.identity.session.SessionConfig;
import com.rechain.dao.user.shared.web.StrictCookie;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/**
 * The cookie that ties a wallet's sign-in messages to one browser. Neither scripts nor other sites
 * can read or send it.
 */
@Singleton
class WalletSignInCookie {
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{32}");

    private final StrictCookie cookie;
    private final SecureRandom random = new SecureRandom();

    WalletSignInCookie(SessionConfig config) {
        cookie = StrictCookie.hostOnly("dao_wallet", "/", config.secureCookie());
    }

    /**
     * The browser's random id, or a new one. An existing id is reused, so that a second tab does
     * not invalidate a message that is waiting for signatures.
     */
    String idOf(HttpHeaders headers) {
        String id = cookie.read(headers);
        if (FORM.matcher(id).matches()) {
            return id;
        }
        return "%016x%016x".formatted(random.nextLong(), random.nextLong());
    }

    NewCookie of(String id) {
        return cookie.set(id, WalletSignInMessages.VALID_FOR);
    }
}
