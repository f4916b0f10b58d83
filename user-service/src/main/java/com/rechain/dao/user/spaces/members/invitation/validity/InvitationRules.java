package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationEndReason;
import com.rechain.dao.user.spaces.members.invitation.InvitationEnding;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides which unanswered invitations end. It reads and writes nothing. */
final class InvitationRules {
    /** The clocks of two instances differ by less than this. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(1);

    private InvitationRules() {}

    /** Whether the sender may still grant the role, and has not left and rejoined since. */
    static boolean senderMayStillGrant(Invitation invitation, InvitationSender sender) {
        return switch (sender) {
            case InvitationSender.Proposal() -> true;
            case InvitationSender.Gone() -> false;
            case InvitationSender.Member(SpaceRole role, Instant joinedAt) ->
                    role.mayChange(null, invitation.offer().role())
                            && joinedAt.isBefore(invitation.createdAt().plus(CLOCK_SKEW));
        };
    }

    /** Maps a person's invitations to their endings, leaving out the one that stays valid. */
    static Map<Invitation, InvitationEnding> endings(
            InvitedPerson person,
            Collection<Invitation> invitations,
            Function<UUID, InvitationSender> senders,
            Instant now) {
        Map<Invitation, InvitationEnding> endings = new HashMap<>();
        Invitation valid = null;
        for (Invitation one : invitations) {
            Optional<InvitationEnding> ending =
                    senderMayStillGrant(one, senders.apply(one.invitedBy()))
                            ? ending(one, person, now)
                            : Optional.of(
                                    InvitationEnding.revoked(InvitationEndReason.SENDER_LOST_ROLE));
            endings.put(one, ending.orElse(InvitationEnding.revoked(InvitationEndReason.REPLACED)));
            if (ending.isEmpty() && (valid == null || one.isLaterThan(valid))) {
                valid = one;
            }
        }
        endings.remove(valid);
        return endings;
    }

    /** The ending that the person's membership history causes; empty if the invitation is valid. */
    static Optional<InvitationEnding> ending(
            Invitation invitation, InvitedPerson person, Instant now) {
        if (person.state() == MembershipState.ACTIVE) {
            // Mark it accepted, so the member gets the vote that electorates froze for it.
            return Optional.of(
                    invitation.isPendingAt(now)
                            ? new InvitationEnding(
                                    InvitationState.ACCEPTED,
                                    InvitationEndReason.JOINED_OTHERWISE,
                                    person.accountId())
                            : InvitationEnding.revoked(InvitationEndReason.JOINED_OTHERWISE));
        }
        if (person.state() == MembershipState.BANNED) {
            return Optional.of(InvitationEnding.revoked(InvitationEndReason.BANNED));
        }
        if (wasSentBefore(invitation, person.changedAt())) {
            return Optional.of(InvitationEnding.revoked(InvitationEndReason.MEMBERSHIP_ENDED));
        }
        return wasSentBefore(invitation, person.declinedAt())
                ? Optional.of(
                        new InvitationEnding(
                                InvitationState.DECLINED,
                                InvitationEndReason.DECLINED_ANOTHER,
                                person.accountId()))
                : Optional.empty();
    }

    private static boolean wasSentBefore(Invitation invitation, @Nullable Instant event) {
        return event != null && invitation.sentAt().isBefore(event);
    }
}
