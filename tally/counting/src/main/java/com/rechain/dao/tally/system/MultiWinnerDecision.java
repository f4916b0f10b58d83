package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides votes in which several options can win: all that were chosen win if the quorum is
 * reached.
 */
final class MultiWinnerDecision {

    private MultiWinnerDecision() {}

    /**
     * The options that a count has chosen.
     *
     * @param tied the options that are tied for the {@code openSeats}; there are more of them than
     *     seats
     */
    record ChosenOptions(List<Integer> winners, List<Integer> tied, int openSeats) {
        static ChosenOptions of(List<Integer> winners) {
            return new ChosenOptions(winners, List.of(), 0);
        }
    }

    static Decision decide(
            List<Rational> scores,
            ChosenOptions chosen,
            Count cast,
            Rules rules,
            Eligibility eligible,
            Trace trace) {
        Measures measures = Measures.ofLeader(cast, Rational.ZERO, eligible);
        Arithmetic quorum = Arithmetic.quorum(rules.quorum(), measures, eligible);
        List<Integer> drawn = TieResolution.draw(rules, chosen.tied(), chosen.openSeats());
        List<Integer> winners = Stream.concat(chosen.winners().stream(), drawn.stream()).toList();
        Verdict verdict = verdict(rules, quorum, winners, chosen.tied());
        return new Decision(
                verdict,
                verdict == Verdict.SUCCEEDED ? winners : List.of(),
                chosen.tied(),
                drawn.stream().findFirst(),
                scores,
                cast,
                Bars.of(quorum),
                trace);
    }

    private static Verdict verdict(
            Rules rules, Arithmetic quorum, List<Integer> winners, List<Integer> tied) {
        if (rules.provisions().survey()) {
            return Verdict.SURVEY_DONE;
        }
        if (!quorum.holds()) {
            return Verdict.NO_QUORUM;
        }
        if (!winners.isEmpty()) {
            return Verdict.SUCCEEDED;
        }
        return !tied.isEmpty() && TieResolution.isLeftAsTie(rules)
                ? Verdict.TIED
                : Verdict.DEFEATED;
    }
}
