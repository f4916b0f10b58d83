package com.rechain.dao.user.identity.session;

import com.rechain.dao.user.shared.web.Client;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do with a refresh token that a client sends, as a pure function of the token's
 * state.
 *
 * <p>A token can be used once: it is then rotated, that is, replaced by a new one. A second use
 * means that two clients have it and one may have stolen it, so the session ends. The exception is
 * a grace period for the same client, because clients retry after lost responses, possibly several
 * times, or refresh from two tabs. Within it, the token is rotated again. A thief would need the
 * same IP address and user agent within that time.
 */
sealed interface RefreshDecision {
    /** The token is the newest of its session: it is rotated. */
    record Rotate() implements RefreshDecision {}

    /** The token was just rotated, and the response may be lost: it is rotated again. */
    record RotateAgain() implements RefreshDecision {}

    /** The token was used before: the session ends. */
    record Stolen() implements RefreshDecision {}

    /** The session has expired or was revoked. */
    record SessionEnded() implements RefreshDecision {}

    /**
     * The stored state of a refresh token that a client has sent.
     *
     * @param rotatedAt when it was rotated; null if it was not
     * @param open whether its session has neither expired nor been revoked
     * @param revoked whether its session was revoked
     * @param lastClient the client that used the session last
     */
    record TokenState(
            @Nullable Instant rotatedAt, boolean open, boolean revoked, Client lastClient) {}

    static RefreshDecision of(TokenState token, Client client, Instant now, Duration grace) {
        boolean used = token.rotatedAt() != null;
        if (token.revoked() || (!token.open() && !used)) {
            return new SessionEnded();
        }
        if (!used) {
            return new Rotate();
        }
        return token.open() && isRepeated(token, client, now, grace)
                ? new RotateAgain()
                : new Stolen();
    }

    private static boolean isRepeated(
            TokenState token, Client client, Instant now, Duration grace) {
        return token.rotatedAt() != null
                && now.isBefore(token.rotatedAt().plus(grace))
                && client.equals(token.lastClient());
    }
}
