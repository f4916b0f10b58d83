package com.rechain.dao.tally.system;

import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Trace;
import java.util.EnumMap;
import java.util.Map;

/** The weight of ranked ballots that no longer count, by the reason why they dropped out. */
final class InactiveWeight {

    private final Map<TransferableBallot.TransferOutcome, Rational> weights =
            new EnumMap<>(TransferableBallot.TransferOutcome.class);

    void add(TransferableBallot.TransferOutcome place, Rational weight) {
        weights.merge(place, weight, Rational::plus);
    }

    Trace.Inactive toTrace() {
        return new Trace.Inactive(
                weight(TransferableBallot.TransferOutcome.EXHAUSTED),
                weight(TransferableBallot.TransferOutcome.OVERVOTED),
                weight(TransferableBallot.TransferOutcome.REPEATED),
                weight(TransferableBallot.TransferOutcome.SKIPPED));
    }

    private Rational weight(TransferableBallot.TransferOutcome place) {
        return weights.getOrDefault(place, Rational.ZERO);
    }
}
