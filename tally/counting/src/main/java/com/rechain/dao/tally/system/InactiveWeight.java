package com.rechain.dao.tally.system;

import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Trace;
import java.util.EnumMap;
import java.util.Map;

/** The weight of ranked ballots that no longer count, by the reason why they dropped out. */
final class InactiveWeight {

    private final Map<TransferableBallot.Place, Rational> weights =
            new EnumMap<>(TransferableBallot.Place.class);

    void add(TransferableBallot.Place place, Rational weight) {
        weights.merge(place, weight, Rational::plus);
    }

    Trace.Inactive shown() {
        return new Trace.Inactive(
                weight(TransferableBallot.Place.EXHAUSTED),
                weight(TransferableBallot.Place.OVERVOTED),
                weight(TransferableBallot.Place.REPEATED),
                weight(TransferableBallot.Place.SKIPPED));
    }

    private Rational weight(TransferableBallot.Place place) {
        return weights.getOrDefault(place, Rational.ZERO);
    }
}
