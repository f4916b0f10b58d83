package com.rechain.dao.user.spaces.members.invitation.sending;

import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationKind;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;

/** Invites one person, even one who has declined, has left or was removed. */
@ApplicationScoped
public class SingleInvitations {
    private final Invitations invitations;
    private final InvitationReview review;
    private final SpaceLimits limits;
    private final Clock clock;

    SingleInvitations(
            Invitations invitations, InvitationReview review, SpaceLimits limits, Clock clock) {
        this.invitations = invitations;
        this.review = review;
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * The result of inviting.
     *
     * @param isNew false if the same invitation was pending already; then nothing was sent
     */
    public record Sent(InvitationView invitation, boolean isNew) {}

    /**
     * Invites a person in place of their earlier invitation, or makes an open link. Needs the lock
     * of the roster.
     *
     * @throws ProblemException if the space is closed or has invited too many people today
     */
    @Transactional(TxType.MANDATORY)
    public Sent send(
            UUID spaceId, Invitee invitee, InvitationOffer offer, Duration validFor, UUID inviter) {
        Invitation earlier =
                invitee.kind() == InvitationKind.LINK
                        ? null
                        : review.reviewPerson(spaceId, invitee).orElse(null);
        // Compare kinds, so that the response never links an email address to an account.
        if (earlier != null
                && earlier.invitee().kind() == invitee.kind()
                && earlier.isPendingAt(clock.instant())
                && earlier.offersTheSameAs(offer)) {
            return new Sent(invitations.view(earlier.id()), false);
        }
        Duration lifetime =
                invitee.kind() == InvitationKind.LINK
                        ? validFor
                        : invitations.lifetimeCoveringMeetings(spaceId, validFor);
        Invitation invitation =
                invitations.replace(earlier, spaceId, invitee, offer, lifetime, inviter);
        limits.requireWithinInvitationLimit(spaceId);
        return new Sent(invitations.view(invitation.id()), true);
    }
}
