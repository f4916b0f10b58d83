package com.rechain.dao.user.invitation;

import com.rechain.dao.platform.event.outbox.Outbox;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.sql.Primary;
import com.rechain.dao.user.account.AccountClosingStep;
import com.rechain.dao.user.operator.limit.SpaceLimits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes invitations, each together with its event or its mail. A person has at most one pending
 * invitation to a space: a new one with another role or weight replaces it.
 */
@ApplicationScoped
public class Invitations implements AccountClosingStep {
    /** How long an invitation can be accepted, if its sender chooses nothing else. */
    public static final Duration USUAL_TIME = Duration.ofDays(30);

    private final Primary primary;
    private final Outbox outbox;
    private final InvitationMails mails;
    private final InvitationViews views;
    private final SpaceLimits limits;
    private final Clock clock;

    Invitations(
            Primary primary,
            Outbox outbox,
            InvitationMails mails,
            InvitationViews views,
            SpaceLimits limits,
            Clock clock) {
        this.primary = primary;
        this.outbox = outbox;
        this.mails = mails;
        this.views = views;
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
     * Invites a person, or makes an open link.
     *
     * @throws ProblemException if the space is closed or has invited too many people today
     */
    @Transactional(TxType.MANDATORY)
    public Sent send(UUID spaceId, Invitee invitee, Offer offer, Duration validFor, UUID inviter) {
        Invitation waiting = waiting(spaceId, invitee).orElse(null);
        if (waiting != null && waiting.offersTheSameAs(offer)) {
            return new Sent(view(waiting.id()), false);
        }
        Invitation invitation = replace(waiting, spaceId, invitee, offer, validFor, inviter);
        limits.requireFewInvitations(spaceId);
        return new Sent(view(invitation.id()), true);
    }

    /**
     * Writes a new invitation. Whether the space may invite is for the caller to check.
     *
     * @param waiting the pending one of the same person, which is revoked
     */
    @Transactional(TxType.MANDATORY)
    public Invitation replace(
            @Nullable Invitation waiting,
            UUID spaceId,
            Invitee invitee,
            Offer offer,
            Duration validFor,
            UUID inviter) {
        Instant now = clock.instant();
        if (waiting != null) {
            close(waiting, InvitationState.REVOKED, inviter);
        }
        Invitation invitation =
                new Invitation(
                        Ids.next(),
                        spaceId,
                        invitee,
                        offer.to(invitee),
                        InvitationState.PENDING,
                        0,
                        inviter,
                        now,
                        now,
                        now.plus(validFor),
                        null);
        primary.call(c -> InvitationRows.insert(c, invitation));
        announce(invitation);
        return invitation;
    }

    /**
     * Sends a pending invitation again, and lets it expire as long after this as before.
     *
     * @throws ProblemException if the space is closed or has invited too many people today
     */
    @Transactional(TxType.MANDATORY)
    public InvitationView resend(Invitation invitation) {
        renew(invitation);
        limits.requireFewInvitations(invitation.spaceId());
        return view(invitation.id());
    }

    /**
     * Does the same as {@link #resend}. Whether the space may invite is for the caller to check.
     */
    @Transactional(TxType.MANDATORY)
    public void renew(Invitation invitation) {
        revokeLinks(invitation);
        Invitation again = invitation.sentAgain(clock.instant());
        primary.call(c -> InvitationRows.renew(c, again.id(), again.sentAt(), again.expiresAt()));
        announce(again);
    }

    /** Tells the invited person, by an event or by mail. Open links are passed on by hand. */
    private void announce(Invitation invitation) {
        switch (invitation.invitee()) {
            case Invitee.Account(UUID id) ->
                    outbox.append(
                            MemberInvited.TYPE,
                            invitation.spaceId(),
                            MemberInvited.of(
                                    invitation, id, mails.link(invitation, id).orElse(null)));
            case Invitee.Address(String address, _) -> mails.send(invitation, address);
            case Invitee.LinkHolder _ -> {}
        }
    }

    /** Closes a pending invitation; returns false if it was closed already. */
    @Transactional(TxType.MANDATORY)
    public boolean close(Invitation invitation, InvitationState state, UUID by) {
        revokeLinks(invitation);
        return primary.call(
                c -> InvitationRows.close(c, invitation.id(), state, by, clock.instant()));
    }

    private void revokeLinks(Invitation invitation) {
        if (invitation.invitee().kind() != InvitationKind.LINK) {
            mails.revoke(invitation.id());
        }
    }

    /** The invitations of a space that can still be accepted. */
    @Transactional(TxType.MANDATORY)
    public List<Invitation> waiting(UUID spaceId) {
        return primary.call(c -> InvitationRows.waiting(c, spaceId, clock.instant()));
    }

    /** The invitation that a person can still accept. */
    @Transactional(TxType.MANDATORY)
    public Optional<Invitation> waiting(UUID spaceId, Invitee invitee) {
        return primary.call(c -> InvitationRows.waiting(c, spaceId, invitee, clock.instant()));
    }

    /** Whether an account has declined the last invitation that it has answered. */
    @Transactional(TxType.MANDATORY)
    public boolean hasDeclined(UUID spaceId, UUID accountId) {
        return primary.call(c -> InvitationRows.hasDeclined(c, spaceId, accountId));
    }

    /**
     * Revokes the invitations of an account that stops being a member. Otherwise it could come back
     * by an old one, with a weight that it has lost since.
     */
    @Transactional(TxType.MANDATORY)
    public void revokeAllFor(UUID spaceId, UUID accountId) {
        primary.call(c -> InvitationRows.revokeAllFor(c, spaceId, accountId, clock.instant()));
    }

    /** Revokes what a person has sent who may not invite any more. */
    @Transactional(TxType.MANDATORY)
    public void revokeAllBy(UUID spaceId, UUID inviter) {
        primary.call(c -> InvitationRows.revokeAllBy(c, spaceId, inviter, clock.instant()));
    }

    @Override
    public void close(UUID accountId) {
        primary.call(c -> InvitationRows.forget(c, accountId, clock.instant()));
    }

    private InvitationView view(UUID id) {
        return primary.call(c -> views.find(c, id))
                .orElseThrow(() ->
                        new IllegalStateException("the invitation that was just read is missing"));
    }
}
