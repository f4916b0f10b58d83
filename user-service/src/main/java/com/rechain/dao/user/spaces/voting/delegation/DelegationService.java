package com.rechain.dao.user.spaces.voting.delegation;

import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRepository.Delegator;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.Delegated;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.DelegatesNotMembers;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.ExpiryPassed;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.NotAMember;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.ToOneself;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.TooManyScopes;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsRequest.Share;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lets members delegate their weight and take it back. Every change holds the lock of the space's
 * roster, so that no member joins, leaves or gets another weight meanwhile.
 */
@ApplicationScoped
public class DelegationService {
    private static final int MAX_SCOPES = 100;

    private final SpaceService spaces;
    private final Roster roster;
    private final DelegationRepository delegations;
    private final WeightLedger ledger;
    private final SpaceKinds kinds;

    DelegationService(
            SpaceService spaces,
            Roster roster,
            DelegationRepository delegations,
            WeightLedger ledger,
            SpaceKinds kinds) {
        this.spaces = spaces;
        this.roster = roster;
        this.delegations = delegations;
        this.ledger = ledger;
        this.kinds = kinds;
    }

    /** Replaces all delegations of a member for one scope. */
    @Transactional
    PutDelegationsOutcome put(
            SpaceKey key, UUID me, PutDelegationsRequest wanted, @Nullable Instant expiresAt) {
        SpaceView space = spaces.findVisible(key, me).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        kinds.policy(space.kind()).require(Feature.DELEGATIONS);
        Delegator delegator = new Delegator(space.id(), me, ledger.lockExisting(space.id()));
        if (wanted.delegates().stream().anyMatch(share -> share.delegateId().equals(me))) {
            return new ToOneself();
        }
        if (expiresAt != null && !expiresAt.isAfter(delegator.effectiveAt())) {
            return new ExpiryPassed(delegator.effectiveAt());
        }
        if (isNotAMember(space.id(), me)) {
            return new NotAMember();
        }
        List<UUID> notMembers =
                wanted.delegates().stream()
                        .map(Share::delegateId)
                        .filter(delegate -> isNotAMember(space.id(), delegate))
                        .toList();
        return notMembers.isEmpty()
                ? put(delegator, wanted, expiresAt)
                : new DelegatesNotMembers(notMembers);
    }

    private PutDelegationsOutcome put(
            Delegator delegator, PutDelegationsRequest wanted, @Nullable Instant expiresAt) {
        List<DelegationSetView> before = DelegationSetView.of(delegations.givenBy(delegator));
        ScopeView scope = ScopeView.of(wanted.scope().scope());
        boolean isNew = before.stream().noneMatch(set -> set.scope().equals(scope));
        if (isNew && !wanted.delegates().isEmpty() && before.size() >= MAX_SCOPES) {
            return new TooManyScopes(MAX_SCOPES);
        }
        delegations.append(delegator, scope, wanted.delegates(), expiresAt);
        return new Delegated(view(delegator));
    }

    /**
     * Takes back all weight from one delegate in a space; returns false if there is no such space.
     */
    @Transactional
    boolean withdraw(SpaceKey key, UUID me, UUID delegateId) {
        SpaceView space = spaces.findVisible(key, me).orElse(null);
        if (space == null) {
            return false;
        }
        Delegator delegator = new Delegator(space.id(), me, ledger.lockExisting(space.id()));
        for (DelegationSetView set : DelegationSetView.of(delegations.givenBy(delegator))) {
            List<Share> rest =
                    set.delegates().stream()
                            .filter(part -> !part.delegateId().equals(delegateId))
                            .map(part -> new Share(part.delegateId(), part.basisPoints()))
                            .toList();
            if (rest.size() < set.delegates().size()) {
                delegations.append(delegator, set.scope(), rest, set.expiresAt());
            }
        }
        return true;
    }

    private DelegationsView view(Delegator delegator) {
        return new DelegationsView(
                delegator.spaceId(),
                delegator.accountId(),
                DelegationSetView.of(delegations.givenBy(delegator)));
    }

    private boolean isNotAMember(UUID spaceId, UUID accountId) {
        return roster.role(spaceId, accountId).isEmpty();
    }
}
