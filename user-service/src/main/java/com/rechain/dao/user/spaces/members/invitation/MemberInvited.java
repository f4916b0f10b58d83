package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.domain.space.SpaceRole;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The event that an account was invited to a space. Its key is the space. People who are invited by
 * email address get a mail instead.
 *
 * @param linkId the accept link for the mail; null if the account has no confirmed address
 */
record MemberInvited(
        UUID spaceId,
        UUID invitationId,
        UUID userId,
        SpaceRole role,
        String message,
        UUID invitedBy,
        Instant invitedAt,
        Instant expiresAt,
        @Nullable UUID linkId) {
    static final String TYPE = "member.invited.v1";

    static MemberInvited of(Invitation invitation, UUID accountId, @Nullable UUID linkId) {
        return new MemberInvited(
                invitation.spaceId(),
                invitation.id(),
                accountId,
                invitation.offer().role(),
                invitation.offer().message(),
                invitation.invitedBy(),
                invitation.sentAt(),
                invitation.expiresAt(),
                linkId);
    }
}
