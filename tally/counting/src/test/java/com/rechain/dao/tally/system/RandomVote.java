package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A random vote: its rules and its ballots in their order. */
record RandomVote(Rules rules, List<Cast> casts) {

    static final Eligible ELIGIBLE = new Eligible(BigInteger.valueOf(1_000_000), 1_000);
    private static final int OPTIONS = 4;

    record Cast(int voter, Choice choice, BigInteger weight) {}

    /** Whether options are for and against, and not names. */
    boolean hasSides() {
        return rules.system() == SystemName.BASIC || rules.system() == SystemName.OPTIMISTIC;
    }

    VotingSystem system() {
        return VotingSystem.of(rules.system());
    }

    int options() {
        return hasSides() && rules.provisions().veto() == null ? 3 : OPTIONS;
    }

    Tally counted() {
        return count(casts);
    }

    Tally count(List<Cast> some) {
        Tally tally = system().emptyTally(options());
        some.forEach(cast -> tally.add(cast.choice(), cast.weight()));
        return tally;
    }

    Decision decide(Tally tally) {
        return system().decide(tally, options(), rules, ELIGIBLE);
    }

    /**
     * The same with its options in another order.
     *
     * @param numbers the new number of each option, the first option's first
     */
    RandomVote renamed(List<Integer> numbers) {
        return new RandomVote(
                rules.method() instanceof Method.Budget budget
                        ? with(renamed(budget, numbers))
                        : rules,
                casts.stream()
                        .map(cast ->
                                new Cast(
                                        cast.voter(),
                                        renamed(cast.choice(), numbers),
                                        cast.weight()))
                        .toList());
    }

    private Rules with(Method method) {
        return new Rules(
                rules.system(),
                method,
                rules.quorum(),
                rules.approval(),
                rules.minimumApproval(),
                rules.changeOfVote(),
                rules.visibility(),
                rules.ties(),
                rules.provisions());
    }

    private static Method.Budget renamed(Method.Budget budget, List<Integer> numbers) {
        List<BigInteger> costs = new ArrayList<>(budget.costs());
        for (int i = 0; i < costs.size(); i++) {
            costs.set(numbers.get(i) - 1, budget.costs().get(i));
        }
        return new Method.Budget(
                budget.budget(), costs, budget.mostApprovals(), budget.misfit(), budget.level());
    }

    private static Choice renamed(Choice choice, List<Integer> numbers) {
        return switch (choice) {
            case Choice.Option(int index) -> new Choice.Option(numbers.get(index - 1));
            case Choice.Approved(var options) -> new Choice.Approved(all(options, numbers));
            case Choice.Points(var points) -> {
                TreeMap<Integer, Long> moved = new TreeMap<>();
                points.forEach((option, amount) -> moved.put(numbers.get(option - 1), amount));
                yield new Choice.Points(moved);
            }
            case Choice.Ranking(var ranks) ->
                    new Choice.Ranking(ranks.stream().map(rank -> all(rank, numbers)).toList());
        };
    }

    private static SortedSet<Integer> all(SortedSet<Integer> options, List<Integer> numbers) {
        SortedSet<Integer> moved = new TreeSet<>();
        options.forEach(option -> moved.add(numbers.get(option - 1)));
        return Collections.unmodifiableSortedSet(moved);
    }
}
