package com.rechain.dao.tally.ballot;

import java.math.BigInteger;
import java.util.Map;

/**
 * The running count of a vote's ballots. Additions and removals are exact and can happen in any
 * order, so any number of writers gets the same tally. A service can store {@link #counters()} and
 * add them up again.
 *
 * <p>Not safe for use by several threads.
 */
public sealed interface Tally permits OptionTally, PatternTally, WeightedPatternTally {

    /** Adds a count for a choice. A negated count removes it again. */
    void add(Choice choice, Count count);

    /** Adds another tally of the same vote. */
    void merge(Tally other);

    /** All counters that are not zero, in a stable order. */
    Map<String, Count> counters();

    /** All ballots together. */
    Count total();

    default void add(Choice choice, BigInteger weight) {
        add(choice, Count.ofOne(Weights.requireValid(weight)));
    }

    default void remove(Choice choice, BigInteger weight) {
        add(choice, Count.ofOne(Weights.requireValid(weight)).negated());
    }
}
