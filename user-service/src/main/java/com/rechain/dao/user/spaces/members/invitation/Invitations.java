package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes invitations, each together with its event or its mail. Callers check the rules. */
@ApplicationScoped
public class Invitations implements AccountClosingStep {
    /** How long an invitation is valid by default. */
    public static final Duration DEFAULT_LIFETIME = Duration.ofDays(30);

    private static final int BATCH = 1_000;
    private static final String KEPT_UNTIL =
            "SELECT invitations_until FROM roster WHERE space_id = ? AND invitations_until > ?";

    private final Primary primary;
    private final Outbox outbox;
    private final InvitationMails mails;
    private final MailLinks links;
    private final InvitationViews views;
    private final SpaceLimits limits;
    private final Clock clock;
    private final MemberDetailsStore details;

    Invitations(
            Primary primary,
            Outbox outbox,
            InvitationMails mails,
            MailLinks links,
            InvitationViews views,
            SpaceLimits limits,
            Clock clock,
            MemberDetailsStore details) {
        this.details = details;
        this.primary = primary;
        this.outbox = outbox;
        this.mails = mails;
        this.links = links;
        this.views = views;
        this.limits = limits;
        this.clock = clock;
    }

    /** The lifetime of a personal invitation: {@code wanted}, extended past announced meetings. */
    public Duration lifetimeCoveringMeetings(UUID spaceId, Duration wanted) {
        Instant now = clock.instant();
        return Sql.of(KEPT_UNTIL, spaceId, now.plus(wanted))
                .first(primary, row -> Columns.instant(row, "invitations_until"))
                .map(until -> Duration.between(now, until))
                .orElse(wanted);
    }

    /**
     * Stores and sends a new invitation. The caller checks the space's limits.
     *
     * @param waiting the same person's pending invitation, which is revoked; null if none
     */
    @Transactional(TxType.MANDATORY)
    public Invitation replace(
            @Nullable Invitation waiting,
            UUID spaceId,
            Invitee invitee,
            InvitationOffer offer,
            Duration validFor,
            UUID inviter) {
        Instant now = clock.instant();
        if (waiting != null) {
            end(List.of(waiting.id()), InvitationEnding.revoked(InvitationEndReason.REPLACED));
        }
        Invitation invitation =
                new Invitation(
                        Ids.next(),
                        spaceId,
                        invitee,
                        offer.storedFor(invitee),
                        InvitationState.PENDING,
                        0,
                        inviter,
                        now,
                        now,
                        now.plus(validFor),
                        null);
        primary.call(c -> InvitationRows.insert(c, invitation));
        if (waiting != null) {
            details.moveTo(List.of(waiting.id()), invitation.id());
        }
        announce(invitation);
        return invitation;
    }

    /**
     * Sends a pending invitation again, with at least as much time as before.
     *
     * @throws ProblemException if the space is closed or has invited too many people today
     */
    @Transactional(TxType.MANDATORY)
    public InvitationView resend(Invitation invitation) {
        renew(invitation);
        limits.requireWithinInvitationLimit(invitation.spaceId());
        return view(invitation.id());
    }

    /** Like {@link #resend}, but the caller checks the space's limits. */
    @Transactional(TxType.MANDATORY)
    public void renew(Invitation invitation) {
        revokeLinks(invitation);
        Duration before = Duration.between(invitation.sentAt(), invitation.expiresAt());
        Duration validFor =
                invitation.isOpenLink()
                        ? before
                        : lifetimeCoveringMeetings(invitation.spaceId(), before);
        Invitation again = invitation.sentAgain(clock.instant(), validFor);
        primary.call(c -> InvitationRows.renew(c, again.id(), again.sentAt(), again.expiresAt()));
        announce(again);
    }

    /** Notifies the invitee by an event or a mail. Open links are shared manually. */
    private void announce(Invitation invitation) {
        switch (invitation.invitee()) {
            case Invitee.Account(UUID id) ->
                    outbox.append(
                            MemberInvited.TYPE,
                            invitation.spaceId(),
                            MemberInvited.of(
                                    invitation, id, mails.createLink(invitation, id).orElse(null)));
            case Invitee.Address(String address, _) -> mails.send(invitation, address);
            case Invitee.LinkHolder _ -> {}
        }
    }

    /** Closes a pending invitation; returns false if it was closed already. */
    @Transactional(TxType.MANDATORY)
    public boolean close(Invitation invitation, InvitationState state, UUID by) {
        revokeLinks(invitation);
        return closeKeepingLinks(invitation, state, by);
    }

    /** Accepts an invitation on the invitee's behalf, keeping its links valid; false if closed. */
    @Transactional(TxType.MANDATORY)
    public boolean acceptFor(Invitation invitation, UUID memberId) {
        return closeKeepingLinks(invitation, InvitationState.ACCEPTED, memberId);
    }

    /** Reserves a member's membership for an email address, and mails an invitation to it. */
    @Transactional(TxType.MANDATORY)
    public void reserveFor(
            UUID spaceId, UUID memberId, Invitee.Address to, InvitationOffer offer, UUID inviter) {
        Invitation sent =
                replace(
                        null,
                        spaceId,
                        to,
                        offer,
                        lifetimeCoveringMeetings(spaceId, DEFAULT_LIFETIME),
                        inviter);
        // Close it at its creation time, so no electorate counts it beside the member.
        primary.call(c ->
                InvitationRows.close(
                        c, sent.id(), InvitationState.ACCEPTED, memberId, sent.createdAt()));
    }

    private boolean closeKeepingLinks(Invitation invitation, InvitationState state, UUID by) {
        boolean wasOpen =
                primary.call(
                        c -> InvitationRows.close(c, invitation.id(), state, by, clock.instant()));
        if (wasOpen && state == InvitationState.ACCEPTED) {
            details.moveTo(List.of(invitation.id()), by);
        }
        return wasOpen;
    }

    /** Closes the pending invitations among {@code ids}, and revokes their links. */
    @Transactional(TxType.MANDATORY)
    public void end(List<UUID> ids, InvitationEnding ending) {
        for (int from = 0; from < ids.size(); from += BATCH) {
            List<UUID> batch = ids.subList(from, Math.min(ids.size(), from + BATCH));
            links.revokeBySubject(batch);
            primary.call(c -> InvitationRows.end(c, batch, ending, clock.instant()));
            UUID member = ending.answeredBy();
            if (member != null && ending.state() == InvitationState.ACCEPTED) {
                details.moveTo(batch, member);
            }
        }
    }

    private void revokeLinks(Invitation invitation) {
        if (!invitation.isOpenLink()) {
            links.revokeBySubject(List.of(invitation.id()));
        }
    }

    /** Whether an account has declined the last invitation that it has answered. */
    @Transactional(TxType.MANDATORY)
    public boolean hasDeclined(UUID spaceId, UUID accountId) {
        return primary.call(c -> InvitationRows.hasDeclined(c, spaceId, accountId));
    }

    @Override
    public void close(UUID accountId) {
        primary.call(c -> InvitationRows.eraseForClosedAccount(c, accountId, clock.instant()));
    }

    /** An invitation that is known to exist, as owners and admins see it. */
    @Transactional(TxType.MANDATORY)
    public InvitationView view(UUID id) {
        return primary.call(c -> views.find(c, id))
                .orElseThrow(() ->
                        new IllegalStateException("the invitation that was just read is missing"));
    }
}
