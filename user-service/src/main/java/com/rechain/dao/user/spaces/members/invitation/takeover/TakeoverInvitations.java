package com.rechain.dao.user.spaces.members.invitation.takeover;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.register.ReservedMembership;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessMembers;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationMails;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationAssessment;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationValidityQueries;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Lets an admin enter an email address for a member who has none, and sends an invitation to it.
 */
@ApplicationScoped
class TakeoverInvitations {
    private static final Duration MIN_RESEND_INTERVAL = Duration.ofMinutes(10);

    private final ListAccess access;
    private final AddresslessMembers members;
    private final ReservedMemberships reservations;
    private final AccountService accounts;
    private final Invitations invitations;
    private final InvitationReview review;
    private final InvitationMails mails;
    private final SpaceLimits limits;
    private final WeightLedger ledger;
    private final Primary primary;

    TakeoverInvitations(
            ListAccess access,
            AddresslessMembers members,
            ReservedMemberships reservations,
            AccountService accounts,
            Invitations invitations,
            InvitationReview review,
            InvitationMails mails,
            SpaceLimits limits,
            WeightLedger ledger,
            Primary primary) {
        this.access = access;
        this.members = members;
        this.reservations = reservations;
        this.accounts = accounts;
        this.invitations = invitations;
        this.review = review;
        this.mails = mails;
        this.limits = limits;
        this.ledger = ledger;
        this.primary = primary;
    }

    /** Repeating an address within ten minutes does nothing; after that it sends a new mail. */
    @Transactional
    void invite(SpaceKey key, UUID editorId, UUID memberId, Invitee.Address to) {
        UUID spaceId = access.require(key, editorId).space().id();
        Instant now = ledger.lockExisting(spaceId);
        Optional<Invitation> before =
                reservations.forMailboxes(spaceId, List.of(to.mailbox())).stream()
                        .findFirst()
                        .map(found -> requireReservedFor(memberId, found))
                        .flatMap(id -> primary.call(c -> InvitationRows.find(c, id)));
        if (before.filter(sent -> sent.sentAt().plus(MIN_RESEND_INTERVAL).isAfter(now))
                .isPresent()) {
            return;
        }
        requireFree(spaceId, to);
        if (!mails.isWithinDailyLimit(spaceId, 1)) {
            throw new ProblemException(
                    PlatformProblem.TOO_MANY_REQUESTS
                            .with("The space has sent too many invitations today.")
                            .retryAfter(Duration.ofHours(1)));
        }
        String name = members.readdress(spaceId, memberId, to.text(), now);
        String locale = accounts.find(memberId).map(AccountView::locale).orElse(null);
        invitations.reserveFor(
                spaceId,
                memberId,
                to,
                new InvitationOffer(SpaceRole.MEMBER, null, "", name, locale),
                editorId);
        limits.requireWithinInvitationLimit(spaceId);
        members.logStep(spaceId, memberId, AddresslessMembers.Step.INVITED, editorId, now);
    }

    private static UUID requireReservedFor(UUID memberId, ReservedMembership found) {
        if (!found.memberId().equals(memberId)) {
            throw addressOfAnotherMember();
        }
        return found.invitationId();
    }

    /** Rejects an email that belongs to another person, who could then claim this membership. */
    private void requireFree(UUID spaceId, Invitee.Address to) {
        InvitationAssessment assessment = review.reviewPeople(spaceId, List.of(to));
        MembershipState state = assessment.person(to).state();
        InvitedPerson answerer =
                primary.call(c ->
                                new InvitationValidityQueries(c, spaceId)
                                        .lastRespondents(Set.of(to.mailbox())))
                        .get(to.mailbox());
        if (state == MembershipState.ACTIVE || (answerer != null && signsInAsMember(answerer))) {
            throw addressOfAnotherMember();
        }
        if (state == MembershipState.BANNED) {
            throw UserProblem.USER_BANNED.exception(
                    "Lift the ban of the person with this address first.");
        }
        if (assessment.valid(to).isPresent()) {
            throw UserProblem.ALREADY_INVITED.exception(
                    "If that invitation is for the same person, take it back first. If it is for a partner, enter the address as a shared one.");
        }
    }

    private boolean signsInAsMember(InvitedPerson person) {
        return person.state() == MembershipState.ACTIVE
                && !accounts.isAddressless(Objects.requireNonNull(person.accountId()));
    }

    private static ProblemException addressOfAnotherMember() {
        return UserProblem.ALREADY_MEMBER.exception(
                "Another member has this address. Enter it as a shared address instead.");
    }
}
