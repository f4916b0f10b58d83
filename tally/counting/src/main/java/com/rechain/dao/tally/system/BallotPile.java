package com.rechain.dao.tally.system;

import com.rechain.dao.tally.exact.Rational;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The ballots that count for one option in a count by rounds, each with the fraction of its weight
 * that was transferred. Weights are summed per fraction, which keeps most additions to whole
 * numbers.
 */
final class BallotPile {

    private record Parcel(TransferableBallot ballot, Rational part) {}

    private final List<Parcel> parcels = new ArrayList<>();
    private final Map<Rational, BigInteger> weights = new HashMap<>();

    void add(TransferableBallot ballot, Rational part) {
        parcels.add(new Parcel(ballot, part));
        weights.merge(part, ballot.weight(), BigInteger::add);
    }

    Rational weight() {
        return weights.entrySet().stream()
                .map(part -> part.getKey().times(part.getValue()))
                .reduce(Rational.ZERO, Rational::plus);
    }

    void forEach(BiConsumer<TransferableBallot, Rational> action) {
        parcels.forEach(parcel -> action.accept(parcel.ballot(), parcel.part()));
    }
}
