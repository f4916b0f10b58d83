package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.Method;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the rounds of a single transferable vote for several seats. */
final class StvRoundsCount {

    private final int options;
    private final Method.Seats rules;
    private final SortedMap<Integer, BallotPile> hopeful = new TreeMap<>();
    private final SortedMap<Integer, BallotPile> surpluses = new TreeMap<>();
    private final SortedMap<Integer, Rational> scores = new TreeMap<>();
    private final SortedMap<Integer, Rational> retainedByElected = new TreeMap<>();
    private final List<Integer> elected = new ArrayList<>();
    private List<Integer> tied = List.of();
    private final List<Trace.Round> rounds = new ArrayList<>();
    private final InactiveWeight inactive = new InactiveWeight();
    private final TieBreaker tieBreaker;

    /** Candidates ranked on any ballot, if withdrawals left a seat for each. They win unopposed. */
    private final Set<Integer> unopposed = new HashSet<>();

    StvRoundsCount(int options, Method.Seats rules, Edition edition, List<Integer> withdrawn) {
        this.options = options;
        this.rules = rules;
        this.tieBreaker = new TieBreaker(rules.level(), edition);
        IntStream.rangeClosed(1, options).forEach(i -> hopeful.put(i, new BallotPile()));
        withdrawn.forEach(hopeful::remove);
    }

    /**
     * The result.
     *
     * @param scores the weight with which each option was elected, and the weight of tied options;
     *     zero for the others
     * @param chosen the elected options in the order of their election, and the tie for the last
     *     seats, if there is one
     */
    record StvResult(
            List<Rational> scores, MultiWinnerDecision.ChosenOptions chosen, Trace trace) {}

    /** Adds the ballots of one ranking. All are added before the first round. */
    void add(Choice ranking, BigInteger weight) {
        if (hopeful.size() <= rules.seats()) {
            ((Choice.Ranking) ranking).ranks().forEach(unopposed::addAll);
        }
        assignBallot(new TransferableBallot((Choice.Ranking) ranking, weight), Rational.ONE);
    }

    StvResult run() {
        Rational quota = quota(sum(standing()));
        boolean over = false;
        while (!over) {
            over = round(quota);
        }
        List<Rational> each =
                IntStream.rangeClosed(1, options)
                        .mapToObj(i -> scores.getOrDefault(i, Rational.ZERO))
                        .toList();
        int open = tied.isEmpty() ? 0 : rules.seats() - elected.size();
        return new StvResult(
                each,
                new MultiWinnerDecision.ChosenOptions(elected, tied, open),
                new Trace.Rounds(quota, rounds));
    }

    private Rational quota(Rational cast) {
        Rational oneMore = Rational.of(rules.seats() + 1L);
        return switch (rules.quota()) {
            case HARE -> cast.dividedBy(Rational.of(rules.seats()));
            case HAGENBACH_BISCHOFF -> cast.dividedBy(oneMore);
            case DROOP -> Rational.of(cast.dividedBy(oneMore).floor().add(BigInteger.ONE));
        };
    }

    /** Counts one round, and returns whether it was the last. */
    private boolean round(Rational quota) {
        SortedMap<Integer, Rational> standing = standing();
        SortedMap<Integer, Rational> roundWeights = new TreeMap<>(retainedByElected);
        roundWeights.putAll(standing);
        List<Integer> electedNow = reachingQuota(standing, quota);
        boolean last = elected.size() + electedNow.size() == rules.seats();
        if (!last && elected.size() + hopeful.size() <= rules.seats()) {
            // There are enough seats for all remaining options, so they need no quota.
            electedNow = reachingQuota(standing, null);
            last = true;
        }
        electedNow.forEach(option -> elect(option, quota));
        if (last) {
            recordRound(roundWeights, List.of(), electedNow, null, "");
        } else if (surpluses.isEmpty()) {
            last = eliminate(roundWeights, electedNow, quota);
        } else {
            transfer(roundWeights, electedNow, quota);
        }
        return last;
    }

    /**
     * The options that reach {@code quota}, the highest weight first, and ties in the order of the
     * proposal. If {@code quota} is null, all options that have any weight.
     */
    private List<Integer> reachingQuota(
            SortedMap<Integer, Rational> standing, @Nullable Rational quota) {
        int enough = rules.quota() == Method.Quota.HAGENBACH_BISCHOFF ? 1 : 0;
        return standing.entrySet().stream()
                .filter(option ->
                        option.getValue().signum() > 0
                                || (quota == null && unopposed.contains(option.getKey())))
                .filter(option -> quota == null || option.getValue().compareTo(quota) >= enough)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void elect(int option, Rational quota) {
        BallotPile pile = Objects.requireNonNull(hopeful.remove(option));
        Rational weight = pile.weight();
        elected.add(option);
        scores.put(option, weight);
        retainedByElected.put(option, weight);
        if (weight.compareTo(quota) > 0) {
            surpluses.put(option, pile);
        }
    }

    /**
     * Transfers the greatest surplus. In a tie, it picks the option that would be eliminated last.
     */
    private void transfer(
            SortedMap<Integer, Rational> roundWeights,
            List<Integer> electedThisRound,
            Rational quota) {
        Rational most =
                surpluses.keySet().stream()
                        .map(scores::get)
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        List<Integer> greatest =
                surpluses.keySet().stream()
                        .filter(option -> most.equals(scores.get(option)))
                        .toList();
        TieBreaker.Pick from = tieBreaker.lastToLeave(greatest);
        Rational surplus = most.minus(quota);
        Rational share = surplus.dividedBy(most);
        recordRound(
                roundWeights,
                List.of(),
                electedThisRound,
                new Trace.Transfer(from.option(), surplus, share),
                greatest.size() == 1 ? "" : from.by().code());
        retainedByElected.put(from.option(), quota);
        Objects.requireNonNull(surpluses.remove(from.option()))
                .forEach((ballot, part) -> assignBallot(ballot, part.times(share)));
    }

    /**
     * Eliminates the option with the least weight. If it is tied for the last seat, ends the count
     * instead. Returns whether the count has ended.
     */
    private boolean eliminate(
            SortedMap<Integer, Rational> roundWeights,
            List<Integer> electedThisRound,
            Rational quota) {
        SortedMap<Integer, Rational> standing = standing();
        List<Integer> lowest = TieBreaker.lowest(standing);
        Rational least = Objects.requireNonNull(standing.get(lowest.getFirst()));
        boolean oneTooMany = elected.size() + hopeful.size() == rules.seats() + 1;
        if (oneTooMany && least.signum() > 0 && tieBreaker.inseparable(lowest).size() > 1) {
            endInTie(tieBreaker.inseparable(lowest), roundWeights, electedThisRound, quota);
            return true;
        }
        TieBreaker.Pick leaving = tieBreaker.pickAndRecordElimination(lowest, least);
        recordRound(
                roundWeights,
                List.of(leaving.option()),
                electedThisRound,
                null,
                lowest.size() == 1 ? "" : leaving.by().code());
        Objects.requireNonNull(hopeful.remove(leaving.option())).forEach(this::assignBallot);
        return false;
    }

    /** Elects all remaining options except the tied ones, for which there is one seat too few. */
    private void endInTie(
            List<Integer> tiedOptions,
            SortedMap<Integer, Rational> roundWeights,
            List<Integer> electedThisRound,
            Rational quota) {
        SortedMap<Integer, Rational> standing = standing();
        Rational weight = Objects.requireNonNull(standing.get(tiedOptions.getFirst()));
        tiedOptions.forEach(standing::remove);
        List<Integer> safe = reachingQuota(standing, null);
        safe.forEach(option -> elect(option, quota));
        tied = tieBreaker.allInFinalTie(tiedOptions, weight);
        tied.forEach(option -> scores.put(option, weight));
        recordRound(
                roundWeights,
                List.of(),
                Stream.concat(electedThisRound.stream(), safe.stream()).toList(),
                null,
                "");
    }

    private void assignBallot(TransferableBallot ballot, Rational part) {
        TransferableBallot.TransferOutcome place = ballot.advance(hopeful.keySet(), rules.marks());
        if (place == TransferableBallot.TransferOutcome.WITH_OPTION) {
            Objects.requireNonNull(hopeful.get(ballot.option())).add(ballot, part);
        } else {
            inactive.add(place, part.times(ballot.weight()));
        }
    }

    private SortedMap<Integer, Rational> standing() {
        SortedMap<Integer, Rational> standing = new TreeMap<>();
        hopeful.forEach((option, pile) -> standing.put(option, pile.weight()));
        return standing;
    }

    private void recordRound(
            SortedMap<Integer, Rational> roundWeights,
            List<Integer> eliminated,
            List<Integer> electedThisRound,
            Trace.@Nullable Transfer transfer,
            String tieBreak) {
        List<Trace.Standing> each =
                roundWeights.entrySet().stream()
                        .map(option -> new Trace.Standing(option.getKey(), option.getValue()))
                        .toList();
        Trace.Round round =
                new Trace.Round(
                        each,
                        sum(roundWeights),
                        inactive.toTrace(),
                        eliminated,
                        electedThisRound,
                        transfer,
                        tieBreak);
        rounds.add(round);
        tieBreaker.recordRound(round);
    }

    private static Rational sum(SortedMap<Integer, Rational> weights) {
        return weights.values().stream().reduce(Rational.ZERO, Rational::plus);
    }
}
