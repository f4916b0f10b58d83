package com.rechain.dao.tally.outcome;

import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Rules;
import java.util.Comparator;
import java.util.List;

/** Determines the candidates of an election's second round. */
public final class SecondRound {
    private SecondRound() {}

    /** Returns the candidates who advance; empty if no second round follows. */
    public static List<Integer> candidates(Rules rules, Eligibility eligible, Decision decision) {
        if (!(decision.trace() instanceof Trace.Election(int seats, _, var tooFew))
                || !rules.hasSecondRound()
                || rules.provisions().survey()
                || !decision.quorum().holds()) {
            return List.of();
        }
        long withEnough =
                rules.candidates(decision.scores().size()).stream()
                        .filter(one -> !eligible.withdrawn().contains(one) && !tooFew.contains(one))
                        .count();
        return bestOf(tooFew, Math.max(0, seats - withEnough), rules, decision.scores());
    }

    /**
     * Picks two candidates per open seat, plus any tied with them. Empty if they would run
     * unopposed: a second round needs no majority, so it would elect candidates who were just
     * rejected.
     */
    private static List<Integer> bestOf(
            List<Integer> tooFew, long openSeats, Rules rules, List<Rational> scores) {
        DefaultOption noneOfTheOthers = rules.provisions().defaultOption();
        Rational defaultOptionVotes =
                noneOfTheOthers == null
                        ? Rational.ZERO
                        : scores.get(noneOfTheOthers.among(scores.size()) - 1);
        List<Rational> best =
                tooFew.stream()
                        .map(one -> scores.get(one - 1))
                        .filter(votes -> votes.compareTo(defaultOptionVotes) > 0)
                        .sorted(Comparator.reverseOrder())
                        .limit(2 * openSeats)
                        .toList();
        return best.size() > openSeats
                ? tooFew.stream().filter(one -> best.contains(scores.get(one - 1))).toList()
                : List.of();
    }
}
