package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.security.VerificationKeys;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Keeps an instance unready until it has keys to verify access tokens with. After that it stays
 * ready, even if user-service is down.
 */
@Readiness
@ApplicationScoped
class KeysReadiness implements HealthCheck {
    static final String NAME = "Keys to check access tokens with";

    private final VerificationKeys keys;

    KeysReadiness(VerificationKeys keys) {
        this.keys = keys;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named(NAME).status(keys.loaded()).build();
    }
}
