package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * Compares options by strongest paths (Schulze 2011). A path is a chain of victories, and it is as
 * strong as its weakest victory. An option beats another if its strongest path to the other is
 * stronger than the other's path back. An option that no other beats wins. The score is the number
 * of options beaten. If the rules compare options with a default option first, those that fail do
 * not take part.
 */
public record Schulze() implements VotingSystem {

    @Override
    public SystemName name() {
        return SystemName.SCHULZE;
    }

    @Override
    public int mostOptions() {
        return MAX_PAIRED_OPTIONS;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        Method.Paths method = (Method.Paths) VotingSystem.method(rules);
        return RankedBallotRules.of(method.partial(), method.equal()).check(choice, options);
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        Method.Paths method = (Method.Paths) VotingSystem.method(rules);
        PairSums pairs = PairSums.of((PatternTally) tally, options, method.unranked());
        SortedMap<Integer, Trace.Drop> dropped = DefaultOptionCheck.dropped(pairs, rules, eligible);
        StrongestPaths paths =
                StrongestPaths.of(pairs, method.strength(), i -> !dropped.containsKey(i + 1));
        List<Rational> scores =
                IntStream.range(0, options)
                        .mapToObj(i -> Rational.of(paths.countBeatenBy(i)))
                        .toList();
        List<Integer> unbeaten =
                tally.total().weight().signum() == 0 ? List.of() : paths.unbeaten();
        return SingleWinnerDecision.decide(
                scores,
                unbeaten,
                tally.total(),
                rules,
                eligible,
                new Trace.Paths(pairs.rows(), paths.rows(), dropped));
    }
}
