package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fills seats with the candidates who have the most votes, among those who reach the thresholds of
 * the rules. Blank ballots abstain: they count for the quorum, but not in the base FOR_AGAINST.
 */
record SeatElection(int seats, Sums sums, Rules rules, Eligible eligible) {

    Decision decide() {
        List<Integer> candidates = IntStream.rangeClosed(1, sums.options().size()).boxed().toList();
        List<Integer> tooFew = candidates.stream().filter(one -> !hasEnough(one)).toList();
        List<Integer> ranked =
                candidates.stream()
                        .filter(this::hasEnough)
                        .sorted(Comparator.comparing(this::votes).reversed())
                        .toList();
        return MultiWinnerDecision.decide(
                sums.scores(),
                chosen(ranked),
                sums.cast(),
                rules,
                eligible,
                new Trace.Election(seats, sums.blank(), tooFew));
    }

    private MultiWinnerDecision.Chosen chosen(List<Integer> ranked) {
        if (ranked.size() <= seats) {
            return MultiWinnerDecision.Chosen.of(ranked);
        }
        BigInteger ofFirstWithout = votes(ranked.get(seats));
        List<Integer> elected =
                ranked.stream().filter(one -> votes(one).compareTo(ofFirstWithout) > 0).toList();
        List<Integer> level =
                ranked.stream().filter(one -> votes(one).equals(ofFirstWithout)).toList();
        return elected.size() == seats
                ? MultiWinnerDecision.Chosen.of(elected)
                : new MultiWinnerDecision.Chosen(elected, level, seats - elected.size());
    }

    private boolean hasEnough(int candidate) {
        BigInteger votes = votes(candidate);
        BigInteger against = sums.cast().weight().subtract(sums.blank()).subtract(votes);
        Measures measures =
                new Measures(
                        Rational.of(votes),
                        Rational.of(against),
                        Rational.ZERO,
                        Rational.of(sums.blank()),
                        sums.cast(),
                        eligible);
        return votes.signum() > 0 && Bars.of(rules, measures).approved();
    }

    private BigInteger votes(int candidate) {
        return sums.options().get(candidate - 1);
    }
}
