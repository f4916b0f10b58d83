package com.rechain.dao.tally.ballot;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A tally with one counter per distinct choice ("pattern"), for systems that need whole ballots,
 * such as rankings. A million ballots need only as many counters as there are different choices.
 */
public final class PatternTally implements Tally {

    private final Map<Choice, Count> patterns = new HashMap<>();
    private Count total = Count.ZERO;

    @Override
    public void add(Choice choice, Count count) {
        if (count.isZero()) {
            return;
        }
        total = total.plus(count);
        // A removal can arrive before the ballot that it removes. So a counter is dropped only when
        // it is zero.
        patterns.merge(
                choice,
                count,
                (before, more) -> {
                    Count sum = before.plus(more);
                    return sum.isZero() ? null : sum;
                });
    }

    @Override
    public void merge(Tally other) {
        if (!(other instanceof PatternTally tally)) {
            throw new IllegalArgumentException("only tallies of the same vote can be merged");
        }
        tally.patterns.forEach(this::add);
    }

    /**
     * Calls {@code action} with every distinct choice, its weight and its number of ballots, in no
     * particular order.
     */
    public void forEach(BiConsumer<Choice, Count> action) {
        patterns.forEach(action);
    }

    /** Calls {@code action} with every distinct choice and its weight, in no particular order. */
    public void forEachWeight(BiConsumer<Choice, BigInteger> action) {
        patterns.forEach((choice, count) -> action.accept(choice, count.weight()));
    }

    /** The weight of the ballots with exactly this choice. */
    public BigInteger weightOf(Choice choice) {
        return patterns.getOrDefault(choice, Count.ZERO).weight();
    }

    @Override
    public Map<String, Count> counters() {
        Map<String, Count> counters = new TreeMap<>();
        patterns.forEach((choice, count) -> counters.put(choice.canonical(), count));
        return counters;
    }

    @Override
    public Count total() {
        return total;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PatternTally tally && patterns.equals(tally.patterns);
    }

    @Override
    public int hashCode() {
        return patterns.hashCode();
    }

    @Override
    public String toString() {
        return "PatternTally" + counters();
    }
}
