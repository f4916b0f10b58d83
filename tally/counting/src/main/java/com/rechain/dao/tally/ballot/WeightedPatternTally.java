package com.rechain.dao.tally.ballot;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rechain.dao.tally.json.CanonicalJson;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * A tally with one counter per distinct choice and weight. Quadratic votes need it: there, two
 * ballots of weight one count more than one ballot of weight two. All ballots that are added in one
 * call must have the same weight.
 */
public final class WeightedPatternTally implements Tally {

    /** Ballots with the same choice and the same weight. */
    public record Pattern(Choice choice, BigInteger weight) {}

    private final Map<Pattern, Long> ballots = new HashMap<>();
    private Count total = Count.ZERO;

    @Override
    public void add(Choice choice, Count count) {
        if (count.isZero()) {
            return;
        }
        BigInteger[] each =
                count.weight()
                        .divideAndRemainder(BigInteger.valueOf(requireNonZero(count.ballots())));
        if (each[1].signum() != 0) {
            throw new IllegalArgumentException(
                    "ballots that are added together must have the same weight: " + count);
        }
        total = total.plus(count);
        ballots.merge(
                new Pattern(choice, each[0]),
                count.ballots(),
                (before, more) -> {
                    long updated = Math.addExact(before, more);
                    return updated == 0 ? null : updated;
                });
    }

    @Override
    public void merge(Tally other) {
        if (!(other instanceof WeightedPatternTally tally)) {
            throw new IllegalArgumentException("only tallies of the same vote can be merged");
        }
        tally.ballots.forEach((pattern, count) -> add(pattern.choice(), sum(pattern, count)));
    }

    /**
     * Calls {@code action} with every distinct choice and weight, and the number of its ballots, in
     * no particular order.
     */
    public void forEach(ObjLongConsumer<Pattern> action) {
        ballots.forEach(action::accept);
    }

    /** How many ballots there are of each choice and weight. */
    public Map<Pattern, Long> ballots() {
        return Map.copyOf(ballots);
    }

    /** The key of the counter for this choice and weight: {@code [choice, "weight"]}. */
    public static String counter(Choice choice, BigInteger weight) {
        return CanonicalJson.text(
                JsonNodeFactory.instance.arrayNode().add(choice.toJson()).add(weight.toString()));
    }

    @Override
    public Map<String, Count> counters() {
        Map<String, Count> counters = new TreeMap<>();
        ballots.forEach((pattern, count) ->
                counters.put(counter(pattern.choice(), pattern.weight()), sum(pattern, count)));
        return counters;
    }

    @Override
    public Count total() {
        return total;
    }

    private static Count sum(Pattern pattern, long count) {
        return new Count(pattern.weight().multiply(BigInteger.valueOf(count)), count);
    }

    private static long requireNonZero(long count) {
        if (count == 0) {
            throw new IllegalArgumentException("a weight was added without ballots");
        }
        return count;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WeightedPatternTally tally && ballots.equals(tally.ballots);
    }

    @Override
    public int hashCode() {
        return ballots.hashCode();
    }

    @Override
    public String toString() {
        return "WeightedPatternTally" + counters();
    }
}
