package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.security.AccessScope;
import com.rechain.dao.platform.security.VerifiedToken;
import java.security.Principal;
import java.time.Instant;
import java.util.UUID;

/**
 * The user who makes a request, from the verified access token.
 *
 * @param expiresAt when the token expires
 */
public record Caller(
        UUID userId, String handle, UUID sessionId, Instant expiresAt, AccessScope scope)
        implements Principal {
    /** Creates a caller who is a person, not a program. */
    public Caller(UUID userId, String handle, UUID sessionId, Instant expiresAt) {
        this(userId, handle, sessionId, expiresAt, AccessScope.ALL);
    }

    static Caller of(VerifiedToken token) {
        return new Caller(
                token.userId(),
                token.handle(),
                token.sessionId(),
                token.expiresAt(),
                token.scope());
    }

    /** Whether the access token has a limited scope, as those of programs and links do. */
    public boolean isProgram() {
        return scope != AccessScope.ALL;
    }

    /** Whether the caller has only a personal link, to a vote or to a meeting. */
    public boolean hasBallotLink() {
        return scope == AccessScope.BALLOT;
    }

    @Override
    public String getName() {
        return userId.toString();
    }
}
