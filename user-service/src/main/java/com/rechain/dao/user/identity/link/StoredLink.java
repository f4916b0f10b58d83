package com.rechain.dao.user.identity.link;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A mail link with the times at which it was used or revoked. */
record StoredLink(MailLink link, @Nullable Instant usedAt, @Nullable Instant revokedAt) {
    LinkState stateAt(Instant now) {
        if (usedAt != null) {
            return LinkState.USED;
        }
        if (revokedAt != null) {
            return LinkState.REVOKED;
        }
        return now.isBefore(link.expiresAt()) ? LinkState.OPEN : LinkState.EXPIRED;
    }
}
