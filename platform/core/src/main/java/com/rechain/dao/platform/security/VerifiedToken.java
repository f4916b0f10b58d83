package com.rechain.dao.platform.security;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a verified access token: its user, session, expiry and scope.
 *
 * @param sessionId for a program, the id of its token; for a link from a mail, the id of the link
 * @param grant null unless the scope is {@link AccessScope#BALLOT}
 */
public record VerifiedToken(
        UUID userId,
        String handle,
        UUID sessionId,
        Instant expiresAt,
        AccessScope scope,
        @Nullable LinkGrant grant) {

    /** Whether the holder of this token may send a request. */
    public boolean covers(String method, String path) {
        return grant == null ? scope.covers(method, path) : grant.covers(userId, method, path);
    }
}
