package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Ends all memberships of an account that is closed. If the account is the only owner of a space
 * with other members, one of them must become an owner first. Without other members the space keeps
 * its owner, with weight 0.
 */
@ApplicationScoped
class MembershipClosingStep implements AccountClosingStep {
    private final MembershipRepository memberships;
    private final RosterChanges changes;
    private final WeightLedger ledger;

    MembershipClosingStep(
            MembershipRepository memberships, RosterChanges changes, WeightLedger ledger) {
        this.memberships = memberships;
        this.changes = changes;
        this.ledger = ledger;
    }

    @Override
    public List<String> obstacles(UUID accountId) {
        List<String> obstacles = new ArrayList<>();
        for (Membership membership : memberships.findActiveByAccount(accountId)) {
            // Locked until the account is closed, so that the result of this check stays true.
            ledger.lock(membership.spaceId());
            if (memberships.isLastOwner(membership)
                    && memberships.hasOtherMember(membership.spaceId(), accountId)) {
                obstacles.add("space " + membership.spaceId() + " needs another owner");
            }
        }
        return obstacles;
    }

    @Override
    public void close(UUID accountId) {
        for (Membership membership : memberships.findActiveByAccount(accountId)) {
            Instant now = ledger.lockExisting(membership.spaceId());
            Membership after = memberships.isLastOwner(membership) ? membership : membership.left();
            changes.change(after, Weight.ZERO, new Reason(accountId, now, WeightSource.LEFT));
        }
    }
}
