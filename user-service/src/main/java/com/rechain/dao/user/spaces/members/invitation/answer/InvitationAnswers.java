package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.OpenInvitationTokens;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Closed;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Declined;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Joined;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.UnknownInvitation;
import com.rechain.dao.user.spaces.members.invitation.takeover.MembershipTakeovers;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Finds the invitation that a person answers, by its id or by a link, and accepts or declines it.
 */
@ApplicationScoped
public class InvitationAnswers {
    private final AccountService accounts;
    private final Invitations invitations;
    private final OpenInvitationTokens links;
    private final MailLinks mailLinks;
    private final InvitationReview review;
    private final InviteeAdmissions admissions;
    private final WeightLedger ledger;
    private final UnconfirmedAccounts unconfirmed;
    private final MembershipTakeovers takeovers;

    InvitationAnswers(
            AccountService accounts,
            Invitations invitations,
            OpenInvitationTokens links,
            MailLinks mailLinks,
            InvitationReview review,
            InviteeAdmissions admissions,
            WeightLedger ledger,
            UnconfirmedAccounts unconfirmed,
            MembershipTakeovers takeovers) {
        this.takeovers = takeovers;
        this.accounts = accounts;
        this.invitations = invitations;
        this.links = links;
        this.mailLinks = mailLinks;
        this.review = review;
        this.admissions = admissions;
        this.ledger = ledger;
        this.unconfirmed = unconfirmed;
    }

    /** Accepts an invitation to the account, or to its confirmed email address. */
    @Transactional
    public AnswerOutcome accept(UUID invitationId, UUID accountId) {
        return own(invitationId, accountId)
                .map(invitation -> admissions.accept(invitation, accountId))
                .orElseGet(UnknownInvitation::new);
    }

    /** Accepts the invitation by which an account may join this space, if there is one. */
    @Transactional(TxType.MANDATORY)
    public Optional<MemberView> acceptPending(UUID spaceId, UUID accountId, Instant now) {
        Optional<MemberView> taken = takeovers.takeOver(spaceId, accountId, now);
        if (taken.isPresent()) {
            return taken;
        }
        return review.reviewPerson(spaceId, new Invitee.Account(accountId))
                .map(found -> admissions.accept(found, accountId))
                .flatMap(outcome ->
                        outcome instanceof Joined(MemberView member)
                                ? Optional.of(member)
                                : Optional.empty());
    }

    /** Declines an invitation, idempotently. Afterwards owners cannot add the person directly. */
    @Transactional
    public AnswerOutcome decline(UUID invitationId, UUID accountId) {
        Invitation invitation = own(invitationId, accountId).orElse(null);
        if (invitation == null) {
            return new UnknownInvitation();
        }
        Instant now = ledger.lockExisting(invitation.spaceId());
        boolean declined =
                admissions.usable(invitation, now).isPresent()
                        ? invitations.close(invitation, InvitationState.DECLINED, accountId)
                        : takeovers.decline(invitation, now)
                                || admissions.hasState(invitation, InvitationState.DECLINED);
        return declined ? new Declined() : new Closed();
    }

    /**
     * Joins by an open link, or by the link in a mail. A person invited by email address may join
     * with any account, not only one with that address.
     */
    @Transactional
    public AnswerOutcome join(String token, UUID accountId) {
        Optional<UUID> open = links.read(token);
        if (open.isPresent()) {
            return admissions
                    .find(open.get())
                    .filter(Invitation::isOpenLink)
                    .map(invitation -> admissions.accept(invitation, accountId))
                    .orElseGet(UnknownInvitation::new);
        }
        MailLink mailed = mailLinks.open(token).orElse(null);
        if (mailed == null) {
            return mailLinks
                    .findUsed(token)
                    .flatMap(this::invitation)
                    .flatMap(invitation -> admissions.acceptedBefore(invitation, accountId))
                    .orElseGet(UnknownInvitation::new);
        }
        return invitation(mailed)
                .filter(invitation -> invitation.invitee().mayBeAcceptedBy(accountId))
                .map(invitation -> join(mailed, invitation, accountId))
                .orElseGet(UnknownInvitation::new);
    }

    private AnswerOutcome join(MailLink mailed, Invitation invitation, UUID accountId) {
        Optional<AnswerOutcome> outcome = acceptMailed(mailed, invitation, () -> accountId);
        if (outcome.isPresent()) {
            // Taking a membership over can give the account another id.
            unconfirmed.confirm(
                    outcome.get() instanceof Joined(MemberView member)
                            ? member.userId()
                            : accountId,
                    mailed);
        }
        return outcome.or(() -> admissions.acceptedBefore(invitation, accountId))
                .orElseGet(Closed::new);
    }

    /** The invitation of a mailed link; empty if the link is of another kind. */
    private Optional<Invitation> invitation(MailLink link) {
        return link.kind() == LinkKind.ACCEPT_INVITATION
                ? Optional.ofNullable(link.subjectId()).flatMap(admissions::find)
                : Optional.empty();
    }

    /**
     * Uses a mailed link and accepts its invitation; empty if the link is no longer usable.
     *
     * @param account supplies the account, and creates it if the person has none yet
     */
    @Transactional(TxType.MANDATORY)
    Optional<AnswerOutcome> acceptMailed(
            MailLink link, Invitation invitation, Supplier<UUID> account) {
        // Lock the roster before the link, in the same order as revoking, to avoid deadlocks.
        ledger.lockExisting(invitation.spaceId());
        return mailLinks.use(link)
                ? Optional.of(admissions.accept(invitation, account.get()))
                : Optional.empty();
    }

    private Optional<Invitation> own(UUID invitationId, UUID accountId) {
        return admissions.find(invitationId).filter(found -> isInvited(accountId, found.invitee()));
    }

    private boolean isInvited(UUID accountId, Invitee invitee) {
        return switch (invitee) {
            case Invitee.Account(UUID id) -> id.equals(accountId);
            case Invitee.Address(_, String mailbox) ->
                    accounts.findActive(accountId)
                            .flatMap(AccountView::confirmedMailbox)
                            .filter(mailbox::equals)
                            .isPresent();
            case Invitee.LinkHolder _ -> false;
        };
    }
}
