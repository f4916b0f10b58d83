package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Checkpoint;
import com.rechain.dao.user.spaces.core.weight.Weight;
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
        return explain ? explained(query) : plain(query);
    }

    private PowerView plain(Query query) {
        return reads.read(c ->
                new PowerView(
                        query.spaceId(),
                        query.accountId(),
                        query.at(),
                        weight(checkpoint(c, query)),
                        decimals(c, query),
                        null,
                        null,
                        null));
    }

    private PowerView explained(Query query) {
        return reads.read(c -> {
            Optional<Checkpoint> checkpoint = checkpoint(c, query);
            return new PowerView(
                    query.spaceId(),
                    query.accountId(),
                    query.at(),
                    weight(checkpoint),
                    decimals(c, query),
                    sources(checkpoint),
                    zeroReason(checkpoint),
                    DelegatedPower.of(
                            weight(checkpoint),
                            DelegationExplanation.given(c, query),
                            DelegationExplanation.received(c, query)));
        });
    }

    private static Optional<Checkpoint> checkpoint(Connection connection, Query query)
            throws SQLException {
        return WeightLedger.at(connection, query.spaceId(), query.accountId(), query.at());
    }

    private static @Nullable Integer decimals(Connection connection, Query query)
            throws SQLException {
        int decimals = WeightScaleRows.at(connection, query.spaceId(), query.at()).decimals();
        return decimals == 0 ? null : decimals;
    }

    private static Weight weight(Optional<Checkpoint> checkpoint) {
        return checkpoint.map(Checkpoint::weight).orElse(Weight.ZERO);
    }

    private static List<Source> sources(Optional<Checkpoint> checkpoint) {
        return checkpoint
                .map(line ->
                        new Source(line.source(), line.weight(), line.effectiveAt(), line.setBy()))
                .stream()
                .toList();
    }

    private static @Nullable ZeroReason zeroReason(Optional<Checkpoint> checkpoint) {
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
