package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationEndReason;
import com.rechain.dao.user.spaces.members.invitation.InvitationEnding;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks stored invitations against {@code InvitationRules}, and closes the invalid ones. */
@ApplicationScoped
public class InvitationReview {
    private final Invitations invitations;
    private final Primary primary;
    private final Clock clock;

    InvitationReview(Invitations invitations, Primary primary, Clock clock) {
        this.invitations = invitations;
        this.primary = primary;
        this.clock = clock;
    }

    /** Ends these people's invalid invitations, leaving each at most one unanswered. */
    @Transactional(TxType.MANDATORY)
    public InvitationAssessment reviewPeople(UUID spaceId, Collection<? extends Invitee> invitees) {
        InvitationAssessment assessment =
                primary.call(c ->
                        InvitationAssessment.of(
                                new InvitationValidityQueries(c, spaceId),
                                invitees,
                                clock.instant()));
        assessment.endings().forEach((ending, ids) -> invitations.end(ids, ending));
        return assessment;
    }

    /** Ends a person's invalid invitations, and returns the valid one. It may have expired. */
    @Transactional(TxType.MANDATORY)
    public Optional<Invitation> reviewPerson(UUID spaceId, Invitee invitee) {
        return reviewPeople(spaceId, List.of(invitee)).valid(invitee);
    }

    /**
     * Ends the invalid ones among these invitations and open links, and returns the valid,
     * unanswered ones. Load them under the roster lock.
     */
    @Transactional(TxType.MANDATORY)
    public List<Invitation> endInvalidAndKeepValid(UUID spaceId, List<Invitation> candidates) {
        List<Invitation> backed =
                endIfSenderLostRole(
                        spaceId,
                        candidates.stream()
                                .filter(one -> one.state() == InvitationState.PENDING)
                                .toList());
        InvitationAssessment assessment =
                reviewPeople(
                        spaceId,
                        backed.stream()
                                .filter(one -> !one.isOpenLink())
                                .map(Invitation::invitee)
                                .toList());
        return backed.stream()
                .filter(one ->
                        one.isOpenLink()
                                || assessment
                                        .valid(one.invitee())
                                        .filter(valid -> valid.id().equals(one.id()))
                                        .isPresent())
                .toList();
    }

    /**
     * Ends a personal invitation if it is not valid for the account that presents its link. The
     * account need not have the invited email address.
     *
     * @return why it has ended; empty if it is valid for this person
     */
    @Transactional(TxType.MANDATORY)
    public Optional<InvitationEndReason> reviewPresented(
            InvitedPerson person, Invitation invitation) {
        Optional<InvitationEnding> ending =
                InvitationRules.ending(invitation, person, clock.instant());
        ending.ifPresent(one -> invitations.end(List.of(invitation.id()), one));
        return ending.map(InvitationEnding::reason);
    }

    public boolean senderMayStillGrant(Invitation invitation) {
        return InvitationRules.senderMayStillGrant(
                invitation,
                primary.call(c ->
                                new InvitationValidityQueries(c, invitation.spaceId())
                                        .senders(List.of(invitation)))
                        .apply(invitation.invitedBy()));
    }

    /** Ends the invitations whose sender can no longer grant their role; returns the others. */
    List<Invitation> endIfSenderLostRole(UUID spaceId, List<Invitation> candidates) {
        if (candidates.isEmpty()) {
            return candidates;
        }
        Function<UUID, InvitationSender> senders =
                primary.call(c -> new InvitationValidityQueries(c, spaceId).senders(candidates));
        Predicate<Invitation> isBacked =
                one -> InvitationRules.senderMayStillGrant(one, senders.apply(one.invitedBy()));
        invitations.end(
                candidates.stream().filter(isBacked.negate()).map(Invitation::id).toList(),
                InvitationEnding.revoked(InvitationEndReason.SENDER_LOST_ROLE));
        return candidates.stream().filter(isBacked).toList();
    }
}
