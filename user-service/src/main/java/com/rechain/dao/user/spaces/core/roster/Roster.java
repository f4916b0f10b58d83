package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.register.KeptMemberships;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tells who belongs to a space, and makes people members. It decides the weight of those who come
 * back, so that a weight is never won by leaving and joining again. Reads the primary; callers that
 * decide by what they read hold the lock of the space's roster.
 */
@ApplicationScoped
public class Roster {
    // Leaving sets every weight to 0, so the entries for leaving do not tell what a member had.
    private static final String LAST_OWN_WEIGHT =
            """
            SELECT weight FROM weight_checkpoint
            WHERE space_id = ? AND account_id = ? AND source <> 'LEFT'
            ORDER BY effective_at DESC LIMIT 1\
            """;

    private final MembershipRepository memberships;
    private final RosterChanges changes;
    private final SpaceLimits limits;
    private final Primary primary;
    private final KeptMemberships kept;

    Roster(
            MembershipRepository memberships,
            RosterChanges changes,
            SpaceLimits limits,
            Primary primary,
            KeptMemberships kept) {
        this.kept = kept;
        this.memberships = memberships;
        this.changes = changes;
        this.limits = limits;
        this.primary = primary;
    }

    /** The current or former membership of an account; empty if it never was a member. */
    public Optional<Membership> find(UUID spaceId, UUID accountId) {
        return memberships.find(spaceId, accountId);
    }

    /** The current role of an account; empty if it is not a member. */
    public Optional<SpaceRole> role(UUID spaceId, UUID accountId) {
        return find(spaceId, accountId).filter(Membership::isActive).map(Membership::role);
    }

    /** The active member with this account id. */
    public Optional<MemberView> member(UUID spaceId, UUID accountId) {
        return primary.call(c -> MemberRows.find(c, spaceId, accountId));
    }

    /**
     * Makes an account a member that is not one now.
     *
     * @param weight null for the weight that the space gives: 1, or 0 if people join it without
     *     weight, and for those who had 0 before or were removed
     * @throws ProblemException if the space is closed or has as many members as it can have, or if
     *     it keeps a membership for the account's address
     */
    @Transactional(TxType.MANDATORY)
    public MemberView admit(
            UUID spaceId, UUID accountId, SpaceRole role, @Nullable Weight weight, Reason reason) {
        if (kept.forAccount(spaceId, accountId).isPresent()) {
            throw new ProblemException(
                    UserProblem.ALREADY_MEMBER.with(
                            "This person is in the register under their address. They take that membership over by accepting their invitation."));
        }
        return admitNew(spaceId, accountId, role, weight, reason);
    }

    /** Like {@link #admit}, for an account that has no address. */
    @Transactional(TxType.MANDATORY)
    public MemberView admitNew(
            UUID spaceId, UUID accountId, SpaceRole role, @Nullable Weight weight, Reason reason) {
        limits.requirePlace(spaceId);
        Membership former = memberships.find(spaceId, accountId).orElse(null);
        changes.add(
                former,
                Membership.active(spaceId, accountId, role, reason.effectiveAt()),
                weight == null ? startingWeight(spaceId, former) : weight,
                reason);
        return member(spaceId, accountId)
                .orElseThrow(() ->
                        new IllegalStateException("the member that was just written is missing"));
    }

    /**
     * Ends a membership, or keeps out an account that is not a member. Other services learn only of
     * the end of a membership.
     */
    @Transactional(TxType.MANDATORY)
    public void exclude(UUID spaceId, UUID accountId, MembershipState next, Reason reason) {
        Membership before = memberships.find(spaceId, accountId).orElse(null);
        Instant now = reason.effectiveAt();
        if (before == null) {
            changes.store(
                    null, new Membership(spaceId, accountId, SpaceRole.MEMBER, next, now), now);
        } else if (before.isActive()) {
            changes.change(before.ended(next), Weight.ZERO, reason);
        } else {
            changes.store(before, before.ended(next), now);
        }
    }

    private Weight startingWeight(UUID spaceId, @Nullable Membership former) {
        boolean getsWeight =
                former == null
                        || (former.state() == MembershipState.LEFT
                                && !lastOwnWeight(former).isZero());
        return getsWeight ? primary.call(c -> WeightLedger.ofNewMember(c, spaceId)) : Weight.ZERO;
    }

    private Weight lastOwnWeight(Membership former) {
        return primary.call(c ->
                        Sql.of(LAST_OWN_WEIGHT)
                                .with(former.spaceId(), former.accountId())
                                .first(c, WeightLedger::weight))
                .orElse(Weight.ZERO);
    }
}
