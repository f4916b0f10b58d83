package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.takeover.MembershipTakeovers;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationAssessment;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Admits people who present an invitation or a shareable ("open") invitation link. It holds the
 * space's roster lock, so that an invitation is never used after it has ended.
 */
@ApplicationScoped
class InviteeAdmissions {
    private final Invitations invitations;
    private final InvitationReview review;
    private final Roster roster;
    private final WeightLedger ledger;
    private final Primary primary;
    private final MembershipTakeovers takeovers;

    InviteeAdmissions(
            Invitations invitations,
            InvitationReview review,
            Roster roster,
            WeightLedger ledger,
            Primary primary,
            MembershipTakeovers takeovers) {
        this.takeovers = takeovers;
        this.invitations = invitations;
        this.review = review;
        this.roster = roster;
        this.ledger = ledger;
        this.primary = primary;
    }

    /** Admits an account that has proved it is the invitee, or that has the link. */
    @Transactional(TxType.MANDATORY)
    AnswerOutcome accept(Invitation presented, UUID accountId) {
        Instant now = ledger.lockExisting(presented.spaceId());
        Invitation invitation = usable(presented, now).orElse(null);
        Optional<MemberView> takenOver = takeovers.takeOver(presented, accountId, now);
        if (takenOver.isPresent()) {
            return new AnswerOutcome.Joined(takenOver.get());
        }
        if (invitation == null) {
            return acceptedBefore(presented, accountId).orElseGet(AnswerOutcome.Closed::new);
        }
        Invitee account = new Invitee.Account(accountId);
        InvitationAssessment assessment =
                review.reviewPeople(invitation.spaceId(), List.of(account));
        InvitedPerson person = assessment.person(account);
        Invitation personal =
                assessment.valid(account).filter(one -> one.isPendingAt(now)).orElse(null);
        if (invitation.isOpenLink()) {
            // A personal invitation takes precedence over an open link.
            return personal == null
                    ? joinByOpenLink(invitation, person, accountId, now)
                    : admit(personal, personal, accountId, now);
        }
        if (review.reviewPresented(person, invitation).isPresent()) {
            return obstacle(invitation.spaceId(), person, accountId)
                    .orElseGet(AnswerOutcome.Closed::new);
        }
        // The link may have gone to another email; the newer invitation's offer applies.
        return admit(
                invitation,
                personal != null && personal.isLaterThan(invitation) ? personal : invitation,
                accountId,
                now);
    }

    /** Reloads the invitation; empty if it cannot be answered. Needs the roster lock. */
    Optional<Invitation> usable(Invitation invitation, Instant now) {
        return find(invitation.id())
                .filter(found -> found.isPendingAt(now))
                .filter(found ->
                        !review.endInvalidAndKeepValid(found.spaceId(), List.of(found)).isEmpty());
    }

    /** Makes retries idempotent: returns the member if the invitation was already accepted. */
    Optional<AnswerOutcome> acceptedBefore(Invitation invitation, UUID accountId) {
        return hasState(invitation, InvitationState.ACCEPTED)
                ? roster.member(invitation.spaceId(), accountId)
                        .map(AnswerOutcome.AlreadyMember::new)
                : Optional.empty();
    }

    boolean hasState(Invitation invitation, InvitationState state) {
        return find(invitation.id()).filter(found -> found.state() == state).isPresent();
    }

    Optional<Invitation> find(UUID invitationId) {
        return primary.call(c -> InvitationRows.find(c, invitationId));
    }

    /** The outcome if the person is already a member or is banned; otherwise empty. */
    private Optional<AnswerOutcome> obstacle(UUID spaceId, InvitedPerson person, UUID accountId) {
        return person.state() == MembershipState.BANNED
                ? Optional.of(new AnswerOutcome.Banned())
                : roster.member(spaceId, accountId).map(AnswerOutcome.AlreadyMember::new);
    }

    private AnswerOutcome joinByOpenLink(
            Invitation link, InvitedPerson person, UUID accountId, Instant now) {
        if (person.state() == MembershipState.REMOVED) {
            return new AnswerOutcome.NeedsOwnInvitation();
        }
        return obstacle(link.spaceId(), person, accountId)
                .orElseGet(() -> {
                    primary.call(c -> InvitationRows.incrementUses(c, link.id()));
                    // Only newcomers get the link's weight, or members could rejoin to gain weight.
                    return join(
                            link,
                            person.state() == null ? link.offer().weight() : null,
                            accountId,
                            now);
                });
    }

    /** Closes {@code answered}, and gives the role and weight of {@code latest}. */
    private AnswerOutcome admit(
            Invitation answered, Invitation latest, UUID accountId, Instant now) {
        return invitations.close(answered, InvitationState.ACCEPTED, accountId)
                ? join(latest, latest.offer().weight(), accountId, now)
                : new AnswerOutcome.Closed();
    }

    private AnswerOutcome join(
            Invitation invitation, @Nullable Weight weight, UUID accountId, Instant now) {
        RosterChanges.Reason reason =
                weight == null
                        ? new RosterChanges.Reason(accountId, now, WeightSource.JOINED)
                        : new RosterChanges.Reason(invitation.invitedBy(), now, WeightSource.SET);
        return new AnswerOutcome.Joined(
                roster.admit(
                        invitation.spaceId(),
                        accountId,
                        invitation.offer().role(),
                        weight,
                        reason));
    }
}
