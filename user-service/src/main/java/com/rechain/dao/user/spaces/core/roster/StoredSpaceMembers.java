package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.space.SpaceMembers;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.UUID;

/**
 * Makes the founder of a space its first owner, and derives an account's permissions from its
 * stored membership.
 */
@ApplicationScoped
class StoredSpaceMembers implements SpaceMembers {
    private final MembershipRepository memberships;
    private final RosterChanges changes;
    private final WeightLedger ledger;
    private final SpaceKinds kinds;

    StoredSpaceMembers(
            MembershipRepository memberships,
            RosterChanges changes,
            WeightLedger ledger,
            SpaceKinds kinds) {
        this.memberships = memberships;
        this.changes = changes;
        this.ledger = ledger;
        this.kinds = kinds;
    }

    @Override
    @Transactional(TxType.MANDATORY)
    public void addFounder(SpaceView space, UUID founder, Instant now) {
        ledger.open(space.id(), now);
        Membership owner = Membership.active(space.id(), founder, SpaceRole.OWNER, now);
        changes.add(
                null,
                owner,
                kinds.policy(space.kind()).founderWeight(space.scale()),
                new Reason(founder, now, WeightSource.FOUNDED));
    }

    @Override
    public Standing standing(UUID spaceId, UUID accountId) {
        return memberships
                .find(spaceId, accountId)
                .filter(Membership::isActive)
                .map(membership ->
                        membership.role().isOwnerOrAdmin()
                                ? Standing.OWNER_OR_ADMIN
                                : Standing.MEMBER)
                .orElse(Standing.NOT_A_MEMBER);
    }
}
