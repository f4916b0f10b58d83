package com.rechain.dao.platform.http.auth;

import java.util.Optional;
import java.util.UUID;

/**
 * Tells to which meeting a vote belongs. A service without such a bean refuses all proposals to
 * meeting links.
 */
public interface MeetingVotes {

    /** The meeting of a proposal; empty if it has none. May block, and has no request context. */
    Optional<UUID> meetingOf(UUID proposalId);
}
