package com.rechain.dao.user.spaces.members.invitation.takeover;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AccountMerges;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.extension.MembershipsByEmail;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.register.ReservedMembership;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessMembers;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets a person take over a membership that was created for them without a sign-in, once they
 * confirm the email address that it is reserved for. So they are not a member twice.
 *
 * <ul>
 *   <li>A new or unused account is merged into the member's account. The member's id stays, so this
 *       is possible at any time.
 *   <li>An account that is in use keeps its id, and the membership moves to it. Electorates and
 *       attendance logs refer to the old id, so the move waits until no vote or meeting runs.
 * </ul>
 */
@ApplicationScoped
public class MembershipTakeovers implements MembershipsByEmail {
    // An account is unused if it has none of these, which a merge would lose.
    private static final String UNUSED =
            """
            SELECT a.id FROM account a WHERE a.id = ? AND a.wallet_address IS NULL AND a.avatar IS NULL
            AND NOT EXISTS (SELECT 1 FROM membership WHERE account_id = a.id)
            AND NOT EXISTS (SELECT 1 FROM passkey WHERE account_id = a.id)
            AND NOT EXISTS (SELECT 1 FROM totp WHERE account_id = a.id AND confirmed = TRUE)
            AND NOT EXISTS (SELECT 1 FROM program_token WHERE account_id = a.id)
            AND NOT EXISTS (SELECT 1 FROM platform_operator WHERE account_id = a.id)
            AND NOT EXISTS (SELECT 1 FROM join_request WHERE account_id = a.id AND state = 'PENDING' AND space_id <> ?)
            AND NOT EXISTS (SELECT 1 FROM invitation WHERE account_id = a.id AND state = 'PENDING' AND space_id <> ?)\
            """;
    private static final String REGISTERED_WITH =
            """
            SELECT l.address FROM mail_link l WHERE l.account_id = ? AND l.kind = 'CONFIRM_ADDRESS' AND NOT EXISTS (
                SELECT 1 FROM invitation WHERE answered_by = l.account_id AND space_id = ? AND state = 'ACCEPTED')\
            """;

    private final ReservedMemberships reservations;
    private final AccountService accounts;
    private final AccountMerges merges;
    private final MembershipMoves moves;
    private final RunningVoteGuard waiting;
    private final AddresslessMembers members;
    private final InvitationReview review;
    private final MailLinks links;
    private final Roster roster;
    private final RosterChanges changes;
    private final WeightLedger ledger;
    private final Primary primary;

    MembershipTakeovers(
            ReservedMemberships reservations,
            AccountService accounts,
            AccountMerges merges,
            MembershipMoves moves,
            RunningVoteGuard waiting,
            AddresslessMembers members,
            InvitationReview review,
            MailLinks links,
            Roster roster,
            RosterChanges changes,
            WeightLedger ledger,
            Primary primary) {
        this.reservations = reservations;
        this.accounts = accounts;
        this.merges = merges;
        this.moves = moves;
        this.waiting = waiting;
        this.members = members;
        this.review = review;
        this.links = links;
        this.roster = roster;
        this.changes = changes;
        this.ledger = ledger;
        this.primary = primary;
    }

    /** The result of trying to take a membership over. */
    private sealed interface Attempt {
        record Taken(UUID memberId) implements Attempt {}

        record Refused(Problem problem) implements Attempt {}
    }

    /**
     * Takes over all memberships reserved for the account, and returns its possibly new id. Refused
     * or skipped ones stay in the person's list of invitations.
     */
    @Override
    @Transactional
    public UUID takeOverMemberships(UUID accountId) {
        UUID person = accountId;
        for (ReservedMembership found : reservations.forAccount(accountId)) {
            if (hadAddressBefore(person, invitation(found))) {
                continue;
            }
            Instant now = ledger.lockExisting(found.spaceId());
            if (reservations.byInvitation(found.invitationId()).isPresent()
                    && attempt(found, person, now) instanceof Attempt.Taken(UUID memberId)) {
                person = memberId;
            }
        }
        return person;
    }

    /** An admin can enter any email, so an account that confirmed it earlier must opt in. */
    private boolean hadAddressBefore(UUID accountId, Invitation invitation) {
        return accounts.find(accountId)
                .map(AccountView::emailVerifiedAt)
                .filter(invitation.createdAt()::isAfter)
                .isPresent();
    }

    /**
     * Takes over the membership that an invitation reserves, or else the one that its space
     * reserves for the account's email address. The caller has checked that the account may answer
     * the invitation, and holds the roster lock.
     *
     * @return the member, whose id may differ from the account's; empty if none is reserved
     * @throws ProblemException if the account cannot take it over now
     */
    @Transactional(TxType.MANDATORY)
    public Optional<MemberView> takeOver(Invitation presented, UUID accountId, Instant now) {
        Optional<ReservedMembership> found = reservations.byInvitation(presented.id());
        return found.isPresent()
                ? Optional.of(takeOver(found.get(), accountId, now))
                : takeOver(presented.spaceId(), accountId, now);
    }

    /** Takes over the membership reserved for a joining account, unless it is a member already. */
    @Transactional(TxType.MANDATORY)
    public Optional<MemberView> takeOver(UUID spaceId, UUID accountId, Instant now) {
        return reservations
                .forAccount(spaceId, accountId)
                .filter(_ -> roster.role(spaceId, accountId).isEmpty())
                .map(found -> takeOver(found, accountId, now));
    }

    /**
     * Lets the owner of an email address decline the membership reserved for it. The member stays,
     * without an email address.
     *
     * @return false if the invitation reserves no membership
     */
    @Transactional(TxType.MANDATORY)
    public boolean decline(Invitation invitation, Instant now) {
        Optional<ReservedMembership> found = reservations.byInvitation(invitation.id());
        found.ifPresent(one -> {
            members.readdress(one.spaceId(), one.memberId(), null, now);
            members.logStep(
                    one.spaceId(),
                    one.memberId(),
                    AddresslessMembers.Step.READDRESSED,
                    one.memberId(),
                    now);
        });
        return found.isPresent();
    }

    private MemberView takeOver(ReservedMembership found, UUID accountId, Instant now) {
        return switch (attempt(found, accountId, now)) {
            case Attempt.Taken(UUID memberId) ->
                    roster.member(found.spaceId(), memberId).orElseThrow();
            case Attempt.Refused(Problem problem) -> throw new ProblemException(problem);
        };
    }

    private Attempt attempt(ReservedMembership found, UUID accountId, Instant now) {
        UUID spaceId = found.spaceId();
        Invitation invitation = invitation(found);
        // Lock first: a concurrent request may merge the account, or begin to use it.
        if (!accounts.lockExclusivelyIfActive(accountId)) {
            return new Attempt.Refused(
                    PlatformProblem.UNAVAILABLE
                            .with("The account has just changed. Try again in a second.")
                            .retryAfter(Duration.ofSeconds(1)));
        }
        if (reservations
                .forAccount(spaceId, accountId)
                .filter(own -> !own.equals(found))
                .isPresent()) {
            return new Attempt.Refused(forAnotherMember());
        }
        boolean isUnused = !Sql.of(UNUSED, accountId, spaceId, spaceId).ids(primary).isEmpty();
        Optional<Problem> obstacle =
                isUnused ? Optional.empty() : obstacle(found, invitation, accountId);
        if (obstacle.isPresent()) {
            return new Attempt.Refused(obstacle.get());
        }
        links.revokeBySubject(List.of(invitation.id()));
        SpaceRole role =
                invitation.expiresAt().isAfter(now) && review.senderMayStillGrant(invitation)
                        ? invitation.offer().role()
                        : SpaceRole.MEMBER;
        RosterChanges.Reason offered =
                new RosterChanges.Reason(invitation.invitedBy(), now, WeightSource.SET);
        if (!isUnused) {
            members.logStep(
                    spaceId, found.memberId(), AddresslessMembers.Step.MOVED, accountId, now);
            moves.move(found, accountId, role, offered);
            return new Attempt.Taken(accountId);
        }
        UUID memberId = found.memberId();
        merges.merge(accountId, memberId);
        members.logStep(spaceId, memberId, AddresslessMembers.Step.TAKEN_OVER, memberId, now);
        if (role != SpaceRole.MEMBER) {
            changes.change(
                    roster.find(spaceId, memberId).orElseThrow().withRole(role),
                    changes.weight(spaceId, memberId, now),
                    offered);
        }
        review.reviewPerson(spaceId, new Invitee.Account(memberId));
        return new Attempt.Taken(memberId);
    }

    private Invitation invitation(ReservedMembership found) {
        return primary.call(c -> InvitationRows.find(c, found.invitationId())).orElseThrow();
    }

    private static Problem forAnotherMember() {
        return UserProblem.ALREADY_MEMBER.with(
                "This invitation is for another member of the space. They open it while you are signed out.");
    }

    private Optional<Problem> obstacle(
            ReservedMembership found, Invitation invitation, UUID accountId) {
        Membership own = roster.find(invitation.spaceId(), accountId).orElse(null);
        if (own != null && own.isBanned()) {
            return Optional.of(UserProblem.USER_BANNED.with("You are banned from this space."));
        }
        if (own != null && own.isActive() && !isDuplicate(own, invitation)) {
            return Optional.of(forAnotherMember());
        }
        if (own != null
                && own.state() == MembershipState.REMOVED
                && wasRemovedSince(invitation, accountId)) {
            return Optional.of(
                    UserProblem.JOINING_BY_INVITATION.with(
                            "You were removed from this space. Ask an owner for a new invitation."));
        }
        return waiting.refusal(found);
    }

    /**
     * Whether this membership is a duplicate: the person registered with the invited email address
     * and joined before confirming it. A member who changes to that address later may be a partner.
     */
    private boolean isDuplicate(Membership own, Invitation invitation) {
        Sql registered = Sql.of(REGISTERED_WITH, own.accountId(), own.spaceId());
        return own.role() == SpaceRole.MEMBER
                && own.joinedAt().isAfter(invitation.createdAt())
                && registered.list(primary, row -> row.getString(1)).stream()
                        .flatMap(address -> EmailAddress.parse(address).stream())
                        .anyMatch(address ->
                                invitation.invitee() instanceof Invitee.Address to
                                        && to.mailbox().equals(address.mailbox()));
    }

    private boolean wasRemovedSince(Invitation invitation, UUID accountId) {
        Invitee account = new Invitee.Account(accountId);
        Instant removedAt =
                review.reviewPeople(invitation.spaceId(), List.of(account))
                        .person(account)
                        .changedAt();
        return removedAt != null && invitation.sentAt().isBefore(removedAt);
    }
}
