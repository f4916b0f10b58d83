package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.MembershipRepository;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.members.membership.MemberAdditions.Addition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.UUID;

/**
 * Grants the roles that a proposal has decided. Unlike an admin, a proposal can grant any role to
 * anyone. People who have left, were removed or have declined must agree first.
 */
@ApplicationScoped
public class ProposalRoleGrants {
    private final AccountService accounts;
    private final MembershipRepository memberships;
    private final RosterChanges changes;
    private final MemberAdditions additions;
    private final WeightLedger ledger;

    ProposalRoleGrants(
            AccountService accounts,
            MembershipRepository memberships,
            RosterChanges changes,
            MemberAdditions additions,
            WeightLedger ledger) {
        this.accounts = accounts;
        this.memberships = memberships;
        this.changes = changes;
        this.additions = additions;
        this.ledger = ledger;
    }

    /** The result of giving a role. */
    public sealed interface Outcome {
        record Given() implements Outcome {}

        /** The person gets the role by accepting an invitation. */
        record Invited() implements Outcome {}

        record Banned() implements Outcome {}

        record LastOwner() implements Outcome {}

        record UnknownAccount() implements Outcome {}

        record UnknownSpace() implements Outcome {}
    }

    /**
     * Grants {@code role} to an account. If it never was a member, it joins with the space's
     * default weight.
     */
    @Transactional
    public Outcome give(UUID spaceId, UUID accountId, SpaceRole role, UUID proposalId) {
        Instant now = ledger.lock(spaceId).orElse(null);
        if (now == null) {
            return new Outcome.UnknownSpace();
        }
        if (accounts.findActive(accountId).isEmpty() || accounts.isAddressless(accountId)) {
            return new Outcome.UnknownAccount();
        }
        Membership before = memberships.find(spaceId, accountId).orElse(null);
        Reason reason = new Reason(proposalId, now, WeightSource.DECIDED);
        if (before == null || !before.isActive()) {
            return switch (additions.add(spaceId, accountId, role, null, reason)) {
                case Addition.Added _ -> new Outcome.Given();
                case Addition.Invited _ -> new Outcome.Invited();
                case Addition.Banned _ -> new Outcome.Banned();
            };
        }
        if (role != SpaceRole.OWNER && memberships.isLastOwner(before)) {
            return new Outcome.LastOwner();
        }
        changes.change(before.withRole(role), changes.weight(spaceId, accountId, now), reason);
        return new Outcome.Given();
    }
}
