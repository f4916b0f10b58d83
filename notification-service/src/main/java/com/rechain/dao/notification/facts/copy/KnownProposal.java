package com.rechain.dao.notification.facts.copy;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A published proposal.
 *
 * @param startedAt when voting began; null before that
 */
public record KnownProposal(
        UUID id,
        UUID spaceId,
        UUID authorId,
        long number,
        String title,
        VotePhase phase,
        @Nullable Instant startedAt,
        Instant endsAt) {
    /** Whether people can vote at {@code now}. */
    public boolean isOpenAt(Instant now) {
        return phase == VotePhase.OPEN && now.isBefore(endsAt);
    }
}
