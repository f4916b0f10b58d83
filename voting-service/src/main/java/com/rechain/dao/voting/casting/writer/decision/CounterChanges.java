package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.Counter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Sums a batch's changes to the tally counters. A ballot without weight is not counted. */
final class CounterChanges {
    private final Map<Counter, Count> changes = new TreeMap<>();

    void add(Box box, CurrentBallot ballot) {
        change(box, ballot, Count.ofOne(ballot.weight()));
    }

    void subtract(Box box, CurrentBallot ballot) {
        change(box, ballot, Count.ofOne(ballot.weight()).negated());
    }

    /** The changes in the order in which counters are locked, without those that are zero. */
    Map<Counter, Count> all() {
        Map<Counter, Count> all = new LinkedHashMap<>(changes);
        all.values().removeIf(Count::isZero);
        return all;
    }

    private void change(Box box, CurrentBallot ballot, Count change) {
        if (ballot.weight().signum() > 0) {
            String counter = box.counter(ballot.choice(), ballot.weight());
            changes.merge(new Counter(box.proposalId(), counter), change, Count::plus);
        }
    }
}
