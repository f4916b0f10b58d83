package com.rechain.dao.user.identity.login.cookie;

import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.RefreshSecret;
import com.rechain.dao.user.identity.session.SessionConfig;
import com.rechain.dao.user.shared.web.StrictCookie;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** The cookie with the refresh token. Neither scripts nor other sites can read or send it. */
@Singleton
public class RefreshCookie {
    private final StrictCookie cookie;
    private final Clock clock;

    RefreshCookie(SessionConfig config, Clock clock) {
        cookie = StrictCookie.hostOnly("dao_refresh", "/api/v1/auth", config.secureCookie());
        this.clock = clock;
    }

    /** The token in the cookie of a request; empty if there is none. */
    Optional<RefreshSecret> read(HttpHeaders headers) {
        return RefreshSecret.parse(cookie.read(headers));
    }

    /** The cookie with the newest token of {@code session}. */
    NewCookie of(OpenedSession session) {
        Duration left = Duration.between(clock.instant(), session.expiresAt());
        return cookie.set(session.secret().text(), left);
    }

    /** A cookie that makes the browser delete the token. */
    NewCookie deletionCookie() {
        return cookie.set("", Duration.ZERO);
    }
}
