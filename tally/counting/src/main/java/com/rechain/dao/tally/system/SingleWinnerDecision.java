package com.rechain.dao.tally.system;

import static com.rechain.dao.tally.outcome.Verdict.DEFEATED;
import static com.rechain.dao.tally.outcome.Verdict.NO_QUORUM;
import static com.rechain.dao.tally.outcome.Verdict.SUCCEEDED;
import static com.rechain.dao.tally.outcome.Verdict.SURVEY_DONE;
import static com.rechain.dao.tally.outcome.Verdict.TIED;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * Decides votes in which options compete for one place. The leading option wins if the quorum is
 * reached, if its score meets the thresholds of the rules, and if it is not the default option.
 */
final class SingleWinnerDecision {

    private SingleWinnerDecision() {}

    /** The options with the highest score, counted from 1; none if no score is above zero. */
    static List<Integer> highestScoring(List<Rational> scores) {
        Rational best =
                scores.stream().reduce(Rational.ZERO, BinaryOperator.maxBy(Rational::compareTo));
        return best.signum() == 0
                ? List.of()
                : IntStream.rangeClosed(1, scores.size())
                        .filter(option -> scores.get(option - 1).equals(best))
                        .boxed()
                        .toList();
    }

    /** Decides by the highest score. */
    static Decision decide(
            List<Rational> scores, Count cast, Rules rules, Eligibility eligible, Trace trace) {
        return decide(scores, highestScoring(scores), cast, rules, eligible, trace);
    }

    /**
     * Decides for {@code leaders}, which the voting system has determined by other means than the
     * scores.
     */
    static Decision decide(
            List<Rational> scores,
            List<Integer> leaders,
            Count cast,
            Rules rules,
            Eligibility eligible,
            Trace trace) {
        Rational best = leaders.isEmpty() ? Rational.ZERO : scores.get(leaders.getFirst() - 1);
        Bars bars = Bars.of(rules, Measures.ofLeader(cast, best, eligible), eligible);
        Optional<Integer> drawn = TieResolution.draw(rules, leaders);
        Optional<Integer> leader = leaders.size() == 1 ? Optional.of(leaders.getFirst()) : drawn;
        Verdict verdict = verdict(rules, bars, leaders, leader, scores.size());
        return new Decision(
                verdict,
                verdict == SUCCEEDED ? List.of(leader.orElseThrow()) : List.of(),
                leaders.size() > 1 ? leaders : List.of(),
                drawn,
                scores,
                cast,
                bars,
                trace);
    }

    private static Verdict verdict(
            Rules rules, Bars bars, List<Integer> leaders, Optional<Integer> leader, int options) {
        if (rules.provisions().survey()) {
            return SURVEY_DONE;
        }
        if (!bars.quorum().holds()) {
            return NO_QUORUM;
        }
        if (leaders.size() > 1 && leader.isEmpty()) {
            return TieResolution.isLeftAsTie(rules) ? TIED : DEFEATED;
        }
        return leader.filter(one -> !isDefaultOption(one, rules, options)).isPresent()
                        && bars.approved()
                ? SUCCEEDED
                : DEFEATED;
    }

    private static boolean isDefaultOption(int option, Rules rules, int options) {
        DefaultOption none = rules.provisions().defaultOption();
        return none != null && none.among(options) == option;
    }
}
