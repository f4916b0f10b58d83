package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;

/**
 * Score (range) voting: a ballot gives each option from 0 to the rules' maximum points, and score_i
 * = Σ w_v · points_vi. Options that a ballot does not name get nothing.
 */
public record Score() implements VotingSystem, SecretSystem {

    @Override
    public SystemName name() {
        return SystemName.SCORE;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        long most = ((Method.Scoring) VotingSystem.method(rules)).most();
        return new PointBallotRules(0, most, most * options).check(choice, options);
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        return decide(sums((PatternTally) tally, options), rules, eligible);
    }

    static Sums sums(PatternTally tally, int options) {
        OptionSums sums = new OptionSums(options);
        tally.forEachWeight((choice, weight) ->
                ((Choice.Points) choice)
                        .points()
                        .forEach((option, points) -> sums.add(option, weight, points)));
        return sums.toSums(tally.total(), BigInteger.ZERO);
    }

    @Override
    public Decision decide(Sums sums, Rules rules, Eligibility eligible) {
        return SingleWinnerDecision.decide(sums.scores(), sums.cast(), rules, eligible, Trace.NONE);
    }
}
