package com.rechain.dao.user.spaces.voting.delegation;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.register.MembershipMoveStep;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Moves the delegations that a member receives when the membership moves to another account. */
@ApplicationScoped
class DelegationMoveStep implements MembershipMoveStep {
    private static final String DELEGATORS =
            "SELECT DISTINCT delegator_id FROM delegation_part WHERE space_id = ? AND delegate_id = ? AND delegator_id <> ?";

    private final DelegationRepository delegations;
    private final Primary primary;

    DelegationMoveStep(DelegationRepository delegations, Primary primary) {
        this.delegations = delegations;
        this.primary = primary;
    }

    @Override
    public void moveReferences(UUID spaceId, UUID from, UUID to, Instant now) {
        for (UUID id : Sql.of(DELEGATORS, spaceId, from, to).ids(primary)) {
            DelegationRepository.Delegator delegator =
                    new DelegationRepository.Delegator(spaceId, id, now);
            for (DelegationSetView set : DelegationSetView.of(delegations.givenBy(delegator))) {
                if (set.delegates().stream().anyMatch(part -> part.delegateId().equals(from))) {
                    delegations.append(
                            delegator, set.scope(), shares(set, from, to), set.expiresAt());
                }
            }
        }
    }

    private static List<PutDelegationsRequest.Share> shares(
            DelegationSetView set, UUID from, UUID to) {
        Map<UUID, Integer> points = new LinkedHashMap<>();
        set.delegates()
                .forEach(part ->
                        points.merge(
                                part.delegateId().equals(from) ? to : part.delegateId(),
                                part.basisPoints(),
                                Integer::sum));
        return points.entrySet().stream()
                .map(one -> new PutDelegationsRequest.Share(one.getKey(), one.getValue()))
                .toList();
    }
}
