package com.rechain.dao.platform.security.session;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of an {@link EndedSessionsSource}: the sessions that have ended since the last call.
 *
 * @param asOf the instant to pass as {@code since} in the next call
 * @param keepSeconds how long access tokens of these sessions may still be valid
 * @param members the changed memberships; null if they were not requested or cannot be listed
 */
public record EndedSessionsUpdate(
        Instant asOf, long keepSeconds, List<UUID> sessions, @Nullable ChangedMembers members) {
    public EndedSessionsUpdate {
        sessions = List.copyOf(sessions);
    }

    public EndedSessionsUpdate(Instant asOf, long keepSeconds, List<UUID> sessions) {
        this(asOf, keepSeconds, sessions, null);
    }
}
