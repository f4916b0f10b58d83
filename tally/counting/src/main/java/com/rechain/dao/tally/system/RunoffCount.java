package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Method.Elimination;
import com.rechain.dao.tally.rules.Method.Stop;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Counts the rounds of an instant runoff. Ballots with the same ranking are moved together. */
final class RunoffCount {

    private final int options;
    private final Method.Runoff rules;
    private final SortedMap<Integer, List<TransferableBallot>> piles = new TreeMap<>();
    private final InactiveWeight inactive = new InactiveWeight();
    private final List<Trace.Round> rounds = new ArrayList<>();
    private final TieBreaker tieBreaker;

    RunoffCount(int options, Method.Runoff rules, Edition edition) {
        this.options = options;
        this.rules = rules;
        this.tieBreaker = new TieBreaker(rules.level(), edition);
        IntStream.rangeClosed(1, options).forEach(i -> piles.put(i, new ArrayList<>()));
    }

    /**
     * The result.
     *
     * @param scores the scores of the last round; zero for eliminated options, unless they share
     *     the lead
     * @param leaders the winner, or the options that are tied
     */
    record RunoffCountResult(List<Rational> scores, List<Integer> leaders, Trace trace) {}

    /** Adds the ballots of one ranking. All are added before the first round. */
    void add(Choice ranking, BigInteger weight) {
        assignBallot(new TransferableBallot((Choice.Ranking) ranking, weight));
    }

    RunoffCountResult run() {
        while (true) {
            SortedMap<Integer, BigInteger> standing = standing();
            List<Integer> leaders = leaders(standing);
            if (!leaders.isEmpty()) {
                recordRound(standing, List.of(), leaders.size() == 1 ? leaders : List.of(), "");
                return end(standing, leaders);
            }
            eliminate(standing);
        }
    }

    private RunoffCountResult end(SortedMap<Integer, BigInteger> standing, List<Integer> leaders) {
        SortedMap<Integer, BigInteger> scores = new TreeMap<>(standing);
        List<Integer> sharing = leaders;
        if (leaders.size() > 1) {
            BigInteger most = Objects.requireNonNull(standing.get(leaders.getFirst()));
            sharing = tieBreaker.allInFinalTie(leaders, Rational.of(most));
            sharing.forEach(option -> scores.put(option, most));
        }
        return new RunoffCountResult(scores(scores), sharing, new Trace.Rounds(null, rounds));
    }

    /**
     * The winner of this round, or the options in a final tie; empty if another round is needed.
     */
    private List<Integer> leaders(SortedMap<Integer, BigInteger> standing) {
        BigInteger continuing = sum(standing);
        if (continuing.signum() == 0) {
            return List.copyOf(standing.keySet());
        }
        BigInteger best = standing.values().stream().reduce(BigInteger.ZERO, BigInteger::max);
        boolean majority = best.shiftLeft(1).compareTo(continuing) > 0;
        if (standing.size() <= 2 || majority && rules.stop() == Stop.MAJORITY) {
            return standing.entrySet().stream()
                    .filter(option -> option.getValue().equals(best))
                    .map(Map.Entry::getKey)
                    .toList();
        }
        return List.of();
    }

    private void eliminate(SortedMap<Integer, BigInteger> standing) {
        List<Integer> leaving = rules.leaveFirst().stream().filter(piles::containsKey).toList();
        boolean isForcedByRules = !leaving.isEmpty();
        leaving = isForcedByRules ? leaving : hopeless(standing);
        String tieBreak = "";
        if (!isForcedByRules && leaving.size() < 2) {
            leaving = TieBreaker.lowest(standing);
            if (leaving.size() > 1) {
                BigInteger least = Objects.requireNonNull(standing.get(leaving.getFirst()));
                TieBreaker.Pick pick =
                        tieBreaker.pickAndRecordElimination(leaving, Rational.of(least));
                leaving = List.of(pick.option());
                tieBreak = pick.by().code();
            }
        }
        recordRound(standing, leaving, List.of(), tieBreak);
        List<TransferableBallot> toTransfer = new ArrayList<>();
        leaving.forEach(option -> toTransfer.addAll(piles.remove(option)));
        toTransfer.forEach(this::assignBallot);
    }

    /**
     * The options without a chance, which can be eliminated together (batch elimination, as in
     * RCTab): all their weight together is less than that of the next option. None unless the rules
     * allow it.
     */
    private List<Integer> hopeless(SortedMap<Integer, BigInteger> standing) {
        List<Integer> leaving = List.of();
        if (rules.elimination() == Elimination.SINGLE) {
            return leaving;
        }
        List<Map.Entry<Integer, BigInteger>> ascending = new ArrayList<>(standing.entrySet());
        ascending.sort(Map.Entry.comparingByValue());
        BigInteger below = BigInteger.ZERO;
        for (int i = 0; i < ascending.size(); i++) {
            boolean catchesUp = below.compareTo(ascending.get(i).getValue()) >= 0;
            boolean leavesTwo = rules.stop() == Stop.MAJORITY || ascending.size() - i >= 2;
            if (!catchesUp && leavesTwo) {
                leaving = ascending.subList(0, i).stream().map(Map.Entry::getKey).toList();
            }
            below = below.add(ascending.get(i).getValue());
        }
        return leaving.stream().sorted().toList();
    }

    private void assignBallot(TransferableBallot ballot) {
        TransferableBallot.TransferOutcome place = ballot.advance(piles.keySet(), rules.marks());
        if (place == TransferableBallot.TransferOutcome.WITH_OPTION) {
            Objects.requireNonNull(piles.get(ballot.option())).add(ballot);
        } else {
            inactive.add(place, Rational.of(ballot.weight()));
        }
    }

    private SortedMap<Integer, BigInteger> standing() {
        SortedMap<Integer, BigInteger> standing = new TreeMap<>();
        piles.forEach((option, ballots) ->
                standing.put(
                        option,
                        ballots.stream()
                                .map(TransferableBallot::weight)
                                .reduce(BigInteger.ZERO, BigInteger::add)));
        return standing;
    }

    private void recordRound(
            SortedMap<Integer, BigInteger> standing,
            List<Integer> eliminated,
            List<Integer> elected,
            String tieBreak) {
        List<Trace.Standing> each =
                standing.entrySet().stream()
                        .map(option ->
                                new Trace.Standing(option.getKey(), Rational.of(option.getValue())))
                        .toList();
        Trace.Round round =
                new Trace.Round(
                        each,
                        Rational.of(sum(standing)),
                        inactive.toTrace(),
                        eliminated,
                        elected,
                        null,
                        tieBreak);
        rounds.add(round);
        tieBreaker.recordRound(round);
    }

    private List<Rational> scores(SortedMap<Integer, BigInteger> standing) {
        return IntStream.rangeClosed(1, options)
                .mapToObj(i -> Rational.of(standing.getOrDefault(i, BigInteger.ZERO)))
                .toList();
    }

    private static BigInteger sum(SortedMap<Integer, BigInteger> standing) {
        return standing.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    }
}
