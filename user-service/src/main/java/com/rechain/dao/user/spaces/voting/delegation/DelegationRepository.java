package com.rechain.dao.user.spaces.voting.delegation;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsRequest.Share;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the delegations of members in the primary database, each change together with its event.
 * Callers that write must hold the lock of the space's roster.
 */
@ApplicationScoped
class DelegationRepository {
    private static final String SET =
            """
            INSERT INTO delegation_set (space_id, delegator_id, scope, effective_at, expires_at)
            VALUES (?, ?, ?, ?, ?)\
            """;
    private static final String PART =
            """
            INSERT INTO delegation_part (space_id, delegator_id, scope, effective_at, delegate_id, basis_points)
            VALUES (?, ?, ?, ?, ?, ?)\
            """;

    private final Primary primary;
    private final WeightLedger ledger;
    private final Outbox outbox;
    private final Invalidations invalidations;

    DelegationRepository(
            Primary primary, WeightLedger ledger, Outbox outbox, Invalidations invalidations) {
        this.primary = primary;
        this.ledger = ledger;
        this.outbox = outbox;
        this.invalidations = invalidations;
    }

    /** A member who changes delegations, and the instant at which the change takes effect. */
    record Delegator(UUID spaceId, UUID accountId, Instant effectiveAt) {}

    List<LiveDelegation> givenBy(Delegator delegator) {
        return primary.call(c ->
                DelegationRows.givenBy(
                        c, delegator.spaceId(), delegator.accountId(), delegator.effectiveAt()));
    }

    /** Stores the delegates for one scope. Later changes can only take effect after this one. */
    void append(
            Delegator delegator,
            ScopeView scope,
            List<Share> delegates,
            @Nullable Instant expiresAt) {
        String text = scope.scope().text();
        Object[] key = {delegator.spaceId(), delegator.accountId(), text, delegator.effectiveAt()};
        primary.call(c -> {
            Sql.of(SET, key).with(expiresAt).update(c);
            for (Share share : delegates) {
                Sql.of(PART, key).with(share.delegateId(), share.basisPoints()).update(c);
            }
            return delegates.size();
        });
        ledger.settle(delegator.spaceId(), delegator.effectiveAt());
        outbox.append(
                DelegationChanged.TYPE,
                delegator.spaceId(),
                new DelegationChanged(
                        delegator.spaceId(),
                        delegator.accountId(),
                        scope,
                        delegates,
                        delegator.effectiveAt(),
                        expiresAt));
        invalidations.afterCommit(List.of(DelegationRows.tag(delegator.spaceId())));
    }
}
