package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightCheckpoint;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.voting.electorate.PowerView.Source;
import com.rechain.dao.user.spaces.voting.electorate.PowerView.ZeroReason;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads from the replica how much voting power a member has, and why. */
@ApplicationScoped
public class PowerReads implements VotingPower {
    private final ReplicaReads reads;

    PowerReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** The space, account, proposal scope and instant to compute voting power for. */
    public record Query(UUID spaceId, UUID accountId, Occasion occasion, Instant at) {}

    @Override
    public PowerView power(SpaceView space, Query query, boolean explain) {
        return reads.read(c -> read(c, query, explain));
    }

    private static PowerView read(Connection connection, Query query, boolean explain)
            throws SQLException {
        Optional<WeightCheckpoint> checkpoint =
                WeightLedger.at(connection, query.spaceId(), query.accountId(), query.at());
        Weight weight = checkpoint.map(WeightCheckpoint::weight).orElse(Weight.ZERO);
        int decimals = WeightScaleRows.at(connection, query.spaceId(), query.at()).decimals();
        return new PowerView(
                query.spaceId(),
                query.accountId(),
                query.at(),
                weight,
                decimals == 0 ? null : decimals,
                explain ? sources(checkpoint) : null,
                explain ? zeroReason(checkpoint) : null,
                explain ? delegated(connection, query, weight) : null);
    }

    private static DelegatedPower delegated(Connection connection, Query query, Weight own)
            throws SQLException {
        return DelegatedPower.of(
                own,
                DelegationExplanation.given(connection, query),
                DelegationExplanation.received(connection, query));
    }

    private static List<Source> sources(Optional<WeightCheckpoint> checkpoint) {
        return checkpoint
                .map(line ->
                        new Source(line.source(), line.weight(), line.effectiveAt(), line.setBy()))
                .stream()
                .toList();
    }

    private static @Nullable ZeroReason zeroReason(Optional<WeightCheckpoint> checkpoint) {
        if (checkpoint.isEmpty()) {
            return ZeroReason.NOT_A_MEMBER;
        }
        if (!checkpoint.get().weight().isZero()) {
            return null;
        }
        return checkpoint.get().source() == WeightSource.LEFT
                ? ZeroReason.LEFT
                : ZeroReason.SET_TO_ZERO;
    }
}
