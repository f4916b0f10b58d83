package com.rechain.dao.user.spaces.members.invitation;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored invitation.
 *
 * @param state the stored state; {@link #stateAt} also accounts for expiry
 * @param uses how many people have joined by it, if it is an open link
 * @param invitedBy the id of the owner, admin or proposal that sent it
 */
public record Invitation(
        UUID id,
        UUID spaceId,
        Invitee invitee,
        InvitationOffer offer,
        InvitationState state,
        int uses,
        UUID invitedBy,
        Instant createdAt,
        Instant sentAt,
        Instant expiresAt,
        @Nullable Instant answeredAt) {

    public InvitationState stateAt(Instant now) {
        return state == InvitationState.PENDING && !now.isBefore(expiresAt)
                ? InvitationState.EXPIRED
                : state;
    }

    /** The same invitation, sent again at {@code now}. */
    Invitation sentAgain(Instant now, Duration validFor) {
        return new Invitation(
                id,
                spaceId,
                invitee,
                offer,
                state,
                uses,
                invitedBy,
                createdAt,
                now,
                now.plus(validFor),
                answeredAt);
    }

    /** Whether it offers the same role and weight as {@code other}. */
    public boolean offersTheSameAs(InvitationOffer other) {
        return offer.role() == other.role() && Objects.equals(offer.weight(), other.weight());
    }

    /** Whether it is a link that anyone can use, and not for one person. */
    public boolean isOpenLink() {
        return invitee.kind() == InvitationKind.LINK;
    }

    /** Whether it was last sent after {@code other}. */
    public boolean isLaterThan(Invitation other) {
        return sentAt.equals(other.sentAt)
                ? id.compareTo(other.id) > 0
                : sentAt.isAfter(other.sentAt);
    }

    public boolean isPendingAt(Instant now) {
        return stateAt(now) == InvitationState.PENDING;
    }
}
