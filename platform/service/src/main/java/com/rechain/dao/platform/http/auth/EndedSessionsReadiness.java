package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.security.session.EndedSessions;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Keeps an instance unready until it knows which sessions have ended; before that, it would accept
 * their tokens. After that it stays ready, even if user-service is down.
 */
@Readiness
@ApplicationScoped
class EndedSessionsReadiness implements HealthCheck {
    static final String NAME = "Sessions that have ended";

    private final EndedSessions sessions;

    EndedSessionsReadiness(EndedSessions sessions) {
        this.sessions = sessions;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named(NAME).status(sessions.loaded()).build();
    }
}
