package com.rechain.dao.platform.http.auth;

import java.util.Optional;
import java.util.UUID;

/**
 * Finds the meeting that a vote belongs to, so that a personal meeting link is limited to that
 * meeting's votes. In a service without such a bean, these links can access no proposal.
 */
public interface MeetingVotes {

    /** The meeting of a proposal; empty if it has none. May block, and has no request context. */
    Optional<UUID> meetingOf(UUID proposalId);
}
