package com.rechain.dao.platform.security.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The recent changes of memberships, including at least those of the last {@link #HISTORY_LENGTH}.
 * Processes poll them from user-service to invalidate their caches.
 *
 * @param ageMillis how old the list was when user-service sent it
 */
public record ChangedMembers(long ageMillis, List<Change> changes) {
    /** A caller whose last response is older than this may have missed a change. */
    public static final Duration HISTORY_LENGTH = Duration.ofSeconds(10);

    public ChangedMembers {
        changes = List.copyOf(changes);
    }

    /** One change of one of an account's memberships. */
    public record Change(UUID accountId, Instant at) {}
}
