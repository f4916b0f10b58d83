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
 * Chooses between options with equal weight: which one leaves first. If earlier rounds should
 * decide and do not, the first one in the order of the proposal leaves, and the pick says that it
 * was {@link TieBreak#LISTED}. In the {@link Edition#FIRST first edition} the pick does not say so.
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
    private final Map<Integer, Integer> places = new HashMap<>();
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
    void remember(Trace.Round round) {
        if (rules.tieBreak() != TieBreak.EARLIER_ROUNDS) {
            return;
        }
        // The latest round in which two options differ decides between them, so it sorts first.
        Comparator<Trace.Standing> order =
                Comparator.comparing(Trace.Standing::weight)
                        .thenComparing(standing -> places.getOrDefault(standing.option(), 0));
        List<Trace.Standing> ascending = round.standing().stream().sorted(order).toList();
        Map<Integer, Integer> newPlaces = new HashMap<>();
        int place = 0;
        for (int i = 0; i < ascending.size(); i++) {
            if (i > 0 && order.compare(ascending.get(i - 1), ascending.get(i)) < 0) {
                place = i;
            }
            newPlaces.put(ascending.get(i).option(), place);
        }
        places.putAll(newPlaces);
    }

    /**
     * The option that leaves first.
     *
     * @param level the tied options, at least one, in the order of the proposal
     */
    Pick firstToLeave(List<Integer> level) {
        return switch (rules.tieBreak()) {
            case LISTED -> new Pick(level.getFirst(), TieBreak.LISTED);
            case REVERSED -> new Pick(level.getLast(), TieBreak.REVERSED);
            case SEEDED ->
                    new Pick(
                            Seeds.draw(Objects.requireNonNull(rules.seed()), level),
                            TieBreak.SEEDED);
            case EARLIER_ROUNDS -> {
                List<Integer> least = leastBefore(level);
                boolean told = least.size() == 1 || edition == Edition.FIRST;
                yield new Pick(least.getFirst(), told ? TieBreak.EARLIER_ROUNDS : TieBreak.LISTED);
            }
        };
    }

    /** The option that is eliminated. Each of {@code level} has {@code weight}. */
    Pick eliminated(List<Integer> level, Rational weight) {
        Pick pick = firstToLeave(level);
        List<Integer> equals = inseparable(level);
        if (equals.size() > 1) {
            dropped.add(new DroppedByList(pick.option(), weight, equals));
        }
        return pick;
    }

    /** The option that goes first when going first is an advantage. */
    Pick lastToLeave(List<Integer> level) {
        List<Integer> left = new ArrayList<>(level);
        TieBreak by = rules.tieBreak();
        while (left.size() > 1) {
            Pick pick = firstToLeave(left);
            left.remove(Integer.valueOf(pick.option()));
            by = pick.by();
        }
        return new Pick(left.getFirst(), by);
    }

    /**
     * The options in {@code level} that would leave first and differ only by their place in the
     * list. Only one option, if the rules can decide.
     */
    List<Integer> inseparable(List<Integer> level) {
        return rules.tieBreak() == TieBreak.EARLIER_ROUNDS && edition != Edition.FIRST
                ? leastBefore(level)
                : List.of(firstToLeave(level).option());
    }

    /**
     * The options in {@code level} that had the least in the latest round in which they differed.
     */
    private List<Integer> leastBefore(List<Integer> level) {
        int least = level.stream().mapToInt(this::place).min().orElseThrow();
        return level.stream().filter(option -> place(option) == least).toList();
    }

    /**
     * All options in a final tie. These are {@code level}, with {@code weight} each, and the
     * options that had the same weight and left earlier only because of their place in the list.
     */
    List<Integer> sharing(List<Integer> level, Rational weight) {
        SortedSet<Integer> sharing = new TreeSet<>(level);
        for (DroppedByList one : dropped.reversed()) {
            if (one.weight().equals(weight) && one.equals().stream().anyMatch(sharing::contains)) {
                sharing.add(one.option());
            }
        }
        return List.copyOf(sharing);
    }

    private int place(int option) {
        return places.getOrDefault(option, 0);
    }
}
