package com.rechain.dao.tally.system;

import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Method.TieBreak;
import com.rechain.dao.tally.rules.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides which of several options with equal weight is eliminated ("leaves") first. If the earlier
 * rounds should decide but cannot, the first option in the proposal's order leaves, and the pick
 * reports {@link TieBreak#LISTED}. The {@link Edition#FIRST first edition} does not report that.
 */
final class TieBreaker {

    /** The chosen option, and the rule that decided. */
    record Pick(int option, TieBreak by) {}

    /**
     * An option that left only because of its place in the list, and the options that it was tied
     * with.
     */
    private record DroppedByList(int option, Rational weight, List<Integer> equals) {}

    private final Method.Level rules;
    private final Edition edition;
    private final Map<Integer, Integer> rankByOption = new HashMap<>();
    private final List<DroppedByList> dropped = new ArrayList<>();

    TieBreaker(Method.Level rules, Edition edition) {
        this.rules = rules;
        this.edition = edition;
    }

    /** The options with the least weight, in the order of the proposal. */
    static <W extends Comparable<W>> List<Integer> lowest(SortedMap<Integer, W> standing) {
        W least = Collections.min(standing.values());
        return standing.entrySet().stream()
                .filter(option -> option.getValue().equals(least))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Notes the weights of a finished round. */
    void recordRound(Trace.Round round) {
        if (rules.tieBreak() != TieBreak.EARLIER_ROUNDS) {
            return;
        }
        // The latest round in which two options differ decides between them, so it sorts first.
        Comparator<Trace.Standing> order =
                Comparator.comparing(Trace.Standing::weight)
                        .thenComparing(standing -> rank(standing.option()));
        List<Trace.Standing> ascending = round.standing().stream().sorted(order).toList();
        Map<Integer, Integer> newPlaces = new HashMap<>();
        int place = 0;
        for (int i = 0; i < ascending.size(); i++) {
            if (i > 0 && order.compare(ascending.get(i - 1), ascending.get(i)) < 0) {
                place = i;
            }
            newPlaces.put(ascending.get(i).option(), place);
        }
        rankByOption.putAll(newPlaces);
    }

    /**
     * The option that leaves first.
     *
     * @param tiedOptions the tied options, at least one, in the order of the proposal
     */
    Pick firstToLeave(List<Integer> tiedOptions) {
        return switch (rules.tieBreak()) {
            case LISTED -> new Pick(tiedOptions.getFirst(), TieBreak.LISTED);
            case REVERSED -> new Pick(tiedOptions.getLast(), TieBreak.REVERSED);
            case SEEDED ->
                    new Pick(
                            Seeds.draw(Objects.requireNonNull(rules.seed()), tiedOptions),
                            TieBreak.SEEDED);
            case EARLIER_ROUNDS -> {
                List<Integer> least = leastBefore(tiedOptions);
                boolean reportsEarlierRounds = least.size() == 1 || edition == Edition.FIRST;
                yield new Pick(
                        least.getFirst(),
                        reportsEarlierRounds ? TieBreak.EARLIER_ROUNDS : TieBreak.LISTED);
            }
        };
    }

    /** Picks the option to eliminate among those tied at {@code weight}, and remembers the tie. */
    Pick pickAndRecordElimination(List<Integer> tiedOptions, Rational weight) {
        Pick pick = firstToLeave(tiedOptions);
        List<Integer> equals = inseparable(tiedOptions);
        if (equals.size() > 1) {
            dropped.add(new DroppedByList(pick.option(), weight, equals));
        }
        return pick;
    }

    /** The option that would be eliminated last. Use it where being picked is an advantage. */
    Pick lastToLeave(List<Integer> tiedOptions) {
        List<Integer> left = new ArrayList<>(tiedOptions);
        TieBreak by = rules.tieBreak();
        while (left.size() > 1) {
            Pick pick = firstToLeave(left);
            left.remove(Integer.valueOf(pick.option()));
            by = pick.by();
        }
        return new Pick(left.getFirst(), by);
    }

    /**
     * The tied options that would leave first and that only the list order separates. It is a
     * single option if the rules can break the tie.
     */
    List<Integer> inseparable(List<Integer> tiedOptions) {
        return rules.tieBreak() == TieBreak.EARLIER_ROUNDS && edition != Edition.FIRST
                ? leastBefore(tiedOptions)
                : List.of(firstToLeave(tiedOptions).option());
    }

    /** The tied options that had the least weight in the latest round in which they differed. */
    private List<Integer> leastBefore(List<Integer> tiedOptions) {
        int least = tiedOptions.stream().mapToInt(this::rank).min().orElseThrow();
        return tiedOptions.stream().filter(option -> rank(option) == least).toList();
    }

    /**
     * All options in a final tie: those tied at {@code weight}, and those that had the same weight
     * and left earlier only because of their place in the list.
     */
    List<Integer> allInFinalTie(List<Integer> tiedOptions, Rational weight) {
        SortedSet<Integer> sharing = new TreeSet<>(tiedOptions);
        for (DroppedByList one : dropped.reversed()) {
            if (one.weight().equals(weight) && one.equals().stream().anyMatch(sharing::contains)) {
                sharing.add(one.option());
            }
        }
        return List.copyOf(sharing);
    }

    private int rank(int option) {
        return rankByOption.getOrDefault(option, 0);
    }
}
