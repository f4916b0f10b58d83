package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationKind;
import com.rechain.dao.user.spaces.members.invitation.InvitationMails;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.AlreadyInvited;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.Closed;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.Invited;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.Revoked;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.SentAgain;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.TooManyMails;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UnknownInvitation;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UnknownUser;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteOutcome.UserBanned;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteeLookup.InviteeAccount;
import com.rechain.dao.user.spaces.members.invitation.sending.SingleInvitations;
import com.rechain.dao.user.spaces.members.invitation.sending.SingleInvitations.Sent;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets owners and admins invite people, and correct, revoke and resend invitations. They can only
 * offer roles that they could give a new member themselves.
 */
@ApplicationScoped
class InvitationService {
    /** The minimum time before an invitation can be resent. */
    static final Duration MIN_RESEND_INTERVAL = Duration.ofMinutes(10);

    private final SpaceService spaces;
    private final Roster roster;
    private final Invitations invitations;
    private final SingleInvitations sending;
    private final AddressCorrections corrections;
    private final InvitationReview review;
    private final InvitationMails mails;
    private final WeightLedger ledger;
    private final Primary primary;
    private final ReservedMemberships reservations;
    private final SpaceKinds kinds;

    InvitationService(
            SpaceService spaces,
            Roster roster,
            Invitations invitations,
            SingleInvitations sending,
            AddressCorrections corrections,
            InvitationReview review,
            InvitationMails mails,
            WeightLedger ledger,
            Primary primary,
            ReservedMemberships reservations,
            SpaceKinds kinds) {
        this.reservations = reservations;
        this.spaces = spaces;
        this.roster = roster;
        this.invitations = invitations;
        this.sending = sending;
        this.corrections = corrections;
        this.review = review;
        this.mails = mails;
        this.ledger = ledger;
        this.primary = primary;
        this.kinds = kinds;
    }

    /** Invites one person, or makes an open link. */
    @Transactional
    InviteOutcome invite(SpaceKey key, UUID editorId, InviteRequest request) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        ledger.lockExisting(space.id());
        InvitationOffer offer = request.offer();
        if (!mayOffer(space.id(), editorId, offer.role())) {
            return new NotAllowed();
        }
        kinds.policy(space.kind()).requireAssignable(offer.weight());
        PersonReference person = person(request);
        InviteeAccount known = person == null ? null : find(space.id(), person);
        if (known != null && known.isMember()) {
            return new AlreadyMember();
        }
        if (known != null && known.isBanned()) {
            return new UserBanned();
        }
        Invitee invitee = invitee(request, known).orElse(null);
        if (invitee == null) {
            return new UnknownUser();
        }
        if (isReserved(space.id(), invitee)) {
            return new AlreadyMember();
        }
        if (invitee.kind() != InvitationKind.LINK && !mails.isWithinDailyLimit(space.id(), 1)) {
            return new TooManyMails(Duration.ofHours(1));
        }
        Sent sent = sending.send(space.id(), invitee, offer, request.validFor(), editorId);
        return sent.isNew()
                ? new Invited(sent.invitation())
                : new AlreadyInvited(sent.invitation());
    }

    /** Replaces a pending or expired invitation with one to another email address. */
    @Transactional
    InviteOutcome correct(SpaceKey key, UUID editorId, UUID invitationId, EmailAddress address) {
        Invitee.Address to = Invitee.Address.of(address);
        return change(
                key,
                editorId,
                invitationId,
                (old, now) -> corrections.correct(old, to, editorId, now));
    }

    /** Revokes an invitation. Idempotent. */
    @Transactional
    InviteOutcome revoke(SpaceKey key, UUID editorId, UUID invitationId) {
        return change(
                key,
                editorId,
                invitationId,
                (invitation, _) ->
                        invitation.state() == InvitationState.REVOKED
                                        || invitations.close(
                                                invitation, InvitationState.REVOKED, editorId)
                                ? new Revoked()
                                : new Closed());
    }

    /** Resends a pending or expired invitation and restarts its lifetime. */
    @Transactional
    InviteOutcome resend(SpaceKey key, UUID editorId, UUID invitationId) {
        return change(key, editorId, invitationId, this::resend);
    }

    private InviteOutcome resend(Invitation invitation, Instant now) {
        if (review.endInvalidAndKeepValid(invitation.spaceId(), List.of(invitation)).isEmpty()) {
            return new Closed();
        }
        if (!invitation.isOpenLink()) {
            Duration wait = Duration.between(now, invitation.sentAt().plus(MIN_RESEND_INTERVAL));
            if (wait.isPositive()) {
                return new TooManyMails(wait);
            }
            if (!mails.isWithinDailyLimit(invitation.spaceId(), 1)) {
                return new TooManyMails(Duration.ofHours(1));
            }
        }
        return new SentAgain(invitations.resend(invitation));
    }

    private InviteOutcome change(
            SpaceKey key,
            UUID editorId,
            UUID invitationId,
            BiFunction<Invitation, Instant, InviteOutcome> change) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        if (!mayOffer(space.id(), editorId, SpaceRole.MEMBER)) {
            return new NotAllowed();
        }
        Invitation invitation =
                primary.call(c -> InvitationRows.find(c, invitationId))
                        .filter(found -> found.spaceId().equals(space.id()))
                        .orElse(null);
        if (invitation == null) {
            return new UnknownInvitation();
        }
        return mayOffer(space.id(), editorId, invitation.offer().role())
                ? change.apply(invitation, now)
                : new NotAllowed();
    }

    /** Whether a membership is reserved for the invitee, who would otherwise count twice. */
    private boolean isReserved(UUID spaceId, Invitee invitee) {
        return switch (invitee) {
            case Invitee.Account(UUID id) -> reservations.forAccount(spaceId, id).isPresent();
            case Invitee.Address(_, String mailbox) ->
                    !reservations.forMailboxes(spaceId, List.of(mailbox)).isEmpty();
            case Invitee.LinkHolder _ -> false;
        };
    }

    private boolean mayOffer(UUID spaceId, UUID editorId, SpaceRole offered) {
        return roster.role(spaceId, editorId)
                .filter(editor -> editor.mayChange(null, offered))
                .isPresent();
    }

    private @Nullable InviteeAccount find(UUID spaceId, PersonReference person) {
        return primary.call(c -> InviteeLookup.find(c, spaceId, List.of(person))).get(person);
    }

    private static @Nullable PersonReference person(InviteRequest request) {
        if (request.userId() != null) {
            String id = request.userId().toString();
            return new PersonReference(PersonReference.Kind.USER_ID, id);
        }
        if (request.handle() != null) {
            return PersonReference.parse(PersonReference.Kind.HANDLE, request.handle())
                    .orElseThrow();
        }
        return request.email() == null
                ? null
                : PersonReference.parse(PersonReference.Kind.EMAIL, request.email()).orElseThrow();
    }

    /** The invitee that the request names; empty if there is no such account. */
    private static Optional<Invitee> invitee(
            InviteRequest request, @Nullable InviteeAccount known) {
        if (request.wantsLink()) {
            return Optional.of(new Invitee.LinkHolder());
        }
        // Keep the email even if it has an account, so the inviter cannot learn whose it is.
        if (request.email() != null) {
            return EmailAddress.parse(request.email()).map(Invitee.Address::of);
        }
        return known == null
                ? Optional.empty()
                : Optional.of(new Invitee.Account(known.accountId()));
    }
}
