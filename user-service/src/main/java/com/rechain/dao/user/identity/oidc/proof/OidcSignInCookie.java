package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;
import com.rechain.dao.user.identity.session.SessionConfig;
import com.rechain.dao.user.shared.web.StrictCookie;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import java.time.Duration;

/**
 * The cookie that ties an OpenID Connect sign-in to one browser, by a random secret (the ticket).
 * Neither scripts nor other sites can read or send it.
 */
@Singleton
public class OidcSignInCookie {
    private final StrictCookie cookie;

    OidcSignInCookie(SessionConfig config) {
        cookie = StrictCookie.hostOnly("dao_sign_in", "/", config.secureCookie());
    }

    /** The ticket in the request's cookie; an empty string if there is none. */
    public String read(HttpHeaders headers) {
        return cookie.read(headers);
    }

    /** The cookie for the browser that has begun {@code attempt}. */
    public NewCookie of(SignInAttempt attempt) {
        return cookie.set(attempt.ticket(), SignInAttempts.VALID_FOR);
    }

    /** A cookie that makes the browser delete its ticket. */
    public NewCookie deletionCookie() {
        return cookie.set("", Duration.ZERO);
    }
}
