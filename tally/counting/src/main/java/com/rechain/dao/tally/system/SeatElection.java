package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;

/**
 * Fills seats with the candidates who have the most votes, among those who reach the thresholds of
 * the rules. Blank ballots abstain: they count for the quorum, but not in the base FOR_AGAINST. A
 * ballot for the default option, or for a candidate who has withdrawn, is not blank.
 */
record SeatElection(Method.Electing method, Sums sums, Rules rules, Eligibility eligible) {

    Decision decide() {
        List<Integer> candidates =
                rules.candidates(sums.options().size()).stream()
                        .filter(one -> !eligible.withdrawn().contains(one))
                        .toList();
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
                new Trace.Election(method.seats(), sums.blank(), tooFew));
    }

    private MultiWinnerDecision.ChosenOptions chosen(List<Integer> ranked) {
        int seats = method.seats();
        if (ranked.size() <= seats) {
            return MultiWinnerDecision.ChosenOptions.of(ranked);
        }
        BigInteger bestLoserVotes = votes(ranked.get(seats));
        List<Integer> elected =
                ranked.stream().filter(one -> votes(one).compareTo(bestLoserVotes) > 0).toList();
        List<Integer> tiedCandidates =
                ranked.stream().filter(one -> votes(one).equals(bestLoserVotes)).toList();
        return elected.size() == seats
                ? MultiWinnerDecision.ChosenOptions.of(elected)
                : new MultiWinnerDecision.ChosenOptions(
                        elected, tiedCandidates, seats - elected.size());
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
        return hasSupport(candidate) && Bars.of(rules, measures, eligible).approved();
    }

    private boolean hasSupport(int candidate) {
        DefaultOption noneOfTheOthers = rules.provisions().defaultOption();
        BigInteger defaultOptionVotes =
                noneOfTheOthers == null
                        ? BigInteger.ZERO
                        : votes(noneOfTheOthers.among(sums.options().size()));
        return votes(candidate).compareTo(defaultOptionVotes) > 0;
    }

    private BigInteger votes(int candidate) {
        return sums.options().get(candidate - 1);
    }
}
