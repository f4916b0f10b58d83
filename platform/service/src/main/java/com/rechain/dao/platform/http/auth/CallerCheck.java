package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.security.session.EndedSessions;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;

/**
 * Checks whether a caller is still signed in, for streaming responses that can outlast an access
 * token.
 */
@ApplicationScoped
public class CallerCheck {
    private final EndedSessions ended;
    private final Clock clock;

    CallerCheck(EndedSessions ended, Clock clock) {
        this.ended = ended;
        this.clock = clock;
    }

    /** Whether the token has not expired and its session has not ended. Never blocks. */
    public boolean isSignedIn(Caller caller) {
        return clock.instant().isBefore(caller.expiresAt()) && !ended.contains(caller.sessionId());
    }
}
