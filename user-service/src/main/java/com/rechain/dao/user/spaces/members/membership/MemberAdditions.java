package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.sending.SingleInvitations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Adds people to a space without their request. This works only once: a person who has left, was
 * removed or has declined must accept an invitation to come back. Callers hold the lock of the
 * space's roster.
 */
@ApplicationScoped
class MemberAdditions {
    private final Roster roster;
    private final Invitations invitations;
    private final SingleInvitations sending;

    MemberAdditions(Roster roster, Invitations invitations, SingleInvitations sending) {
        this.roster = roster;
        this.invitations = invitations;
        this.sending = sending;
    }

    /** The result of adding a person. */
    sealed interface Addition {
        record Added(MemberView member) implements Addition {}

        record Invited(InvitationView invitation) implements Addition {}

        record Banned() implements Addition {}
    }

    /**
     * Adds or invites an account that is not a member.
     *
     * @param weight null for the space's default weight
     */
    @Transactional(TxType.MANDATORY)
    Addition add(
            UUID spaceId, UUID accountId, SpaceRole role, @Nullable Weight weight, Reason reason) {
        Membership before = roster.find(spaceId, accountId).orElse(null);
        if (before != null && before.isBanned()) {
            return new Addition.Banned();
        }
        if (before == null && !invitations.hasDeclined(spaceId, accountId)) {
            return new Addition.Added(roster.admit(spaceId, accountId, role, weight, reason));
        }
        return new Addition.Invited(
                sending.send(
                                spaceId,
                                new Invitee.Account(accountId),
                                new InvitationOffer(role, weight, ""),
                                Invitations.DEFAULT_LIFETIME,
                                reason.by())
                        .invitation());
    }
}
