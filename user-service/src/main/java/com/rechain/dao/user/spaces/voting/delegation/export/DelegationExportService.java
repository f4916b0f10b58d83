package com.rechain.dao.user.spaces.voting.delegation.export;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRows;
import com.rechain.dao.user.spaces.voting.delegation.LiveDelegation;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportOutcome.Exported;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportOutcome.NotYet;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportView.Edge;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports the delegations of a space at a past instant. It first blocks later changes from taking
 * effect at or before that instant, so that repeated exports are identical.
 */
@ApplicationScoped
class DelegationExportService {

    private final WeightLedger ledger;
    private final Primary primary;
    private final Clock clock;

    DelegationExportService(WeightLedger ledger, Primary primary, Clock clock) {
        this.ledger = ledger;
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * The delegations of up to {@code limit} delegators after {@code after}.
     *
     * @param occasion the vote that they must apply to; null for the delegations of all scopes
     */
    DelegationExportOutcome export(
            UUID spaceId,
            Instant at,
            @Nullable Occasion occasion,
            @Nullable UUID after,
            int limit) {
        Instant now = clock.instant();
        if (!at.isBefore(now)) {
            return new NotYet(now);
        }
        if (!ledger.settle(spaceId, at)) {
            return new UnknownSpace();
        }
        return new Exported(
                page(spaceId, at, occasion, after == null ? Ids.BEFORE_ALL : after, limit));
    }

    private DelegationExportView page(
            UUID spaceId, Instant at, @Nullable Occasion occasion, UUID after, int limit) {
        List<UUID> delegators =
                primary.call(c -> DelegationRows.delegators(c, spaceId, after, limit));
        if (delegators.isEmpty()) {
            return new DelegationExportView(at, List.of(), null);
        }
        UUID last = delegators.getLast();
        List<LiveDelegation> live =
                primary.call(c ->
                        occasion == null
                                ? DelegationRows.allBetween(c, spaceId, at, after, last)
                                : DelegationRows.between(c, spaceId, occasion, at, after, last));
        List<Edge> edges = live.stream().map(Edge::of).toList();
        return new DelegationExportView(at, edges, delegators.size() < limit ? null : last);
    }
}
