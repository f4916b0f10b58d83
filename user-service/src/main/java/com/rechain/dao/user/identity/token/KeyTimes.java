package com.rechain.dao.user.identity.token;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** When a signing key of access tokens is activated, and when it was revoked. */
record KeyTimes(String kid, Instant activatesAt, @Nullable Instant revokedAt) {
    boolean isTrusted() {
        return revokedAt == null;
    }

    boolean isActiveAt(Instant now) {
        return isTrusted() && !activatesAt.isAfter(now);
    }
}
