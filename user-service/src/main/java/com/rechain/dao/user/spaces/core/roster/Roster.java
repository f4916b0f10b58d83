package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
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
 * Looks up, admits and excludes the members of a space. It sets the weight of returning members so
 * that leaving and rejoining never gains weight. Reads the primary; callers that act on a result
 * must hold the roster lock.
 */
@ApplicationScoped
public class Roster {
    // Skips LEFT checkpoints: they are always 0 and hide the member's earlier weight.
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
    private final ReservedMemberships reservations;

    Roster(
            MembershipRepository memberships,
            RosterChanges changes,
            SpaceLimits limits,
            Primary primary,
            ReservedMemberships reservations) {
        this.reservations = reservations;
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
     * Admits an account that is not currently a member.
     *
     * @param weight null for the default: 1, or 0 if people join this space without weight, or if
     *     the account was removed or had weight 0 before
     * @throws ProblemException if the space is closed or full, or if it has reserved a membership
     *     for the account's email address
     */
    @Transactional(TxType.MANDATORY)
    public MemberView admit(
            UUID spaceId, UUID accountId, SpaceRole role, @Nullable Weight weight, Reason reason) {
        if (reservations.forAccount(spaceId, accountId).isPresent()) {
            throw UserProblem.ALREADY_MEMBER.exception(
                    "This person is in the register under their address. They take that membership over by accepting their invitation.");
        }
        return admitAddressless(spaceId, accountId, role, weight, reason);
    }

    /** Like {@link #admit}, but skips the check for a membership reserved by email address. */
    @Transactional(TxType.MANDATORY)
    public MemberView admitAddressless(
            UUID spaceId, UUID accountId, SpaceRole role, @Nullable Weight weight, Reason reason) {
        limits.requireRoomForMember(spaceId);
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

    /** Ends a membership and publishes an event, or blocks a non-member without an event. */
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
        return getsWeight ? primary.call(c -> WeightLedger.defaultWeight(c, spaceId)) : Weight.ZERO;
    }

    private Weight lastOwnWeight(Membership former) {
        return Sql.of(LAST_OWN_WEIGHT, former.spaceId(), former.accountId())
                .first(primary, WeightLedger::weight)
                .orElse(Weight.ZERO);
    }
}
