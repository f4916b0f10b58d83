package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.OptionTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A ballot names one option: score_i = Σ w_v [choice_v = i]. The option with the highest score
 * wins. Invalid ballots are refused, unlike at Snapshot, so the scores always add up to the weight
 * cast.
 */
public record SingleChoice() implements VotingSystem, SecretSystem {

    @Override
    public SystemName name() {
        return SystemName.SINGLE_CHOICE;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return OptionNumberRules.check(choice, options);
    }

    @Override
    public Tally emptyTally(int options) {
        return new OptionTally(options);
    }

    @Override
    public Optional<EarlyEnd> endsEarly(
            Tally tally, int options, Rules rules, Eligibility eligible) {
        OptionTally counted = (OptionTally) tally;
        List<Rational> best =
                counted.scores().stream()
                        .sorted(Comparator.reverseOrder())
                        .map(Rational::of)
                        .toList();
        return EarlyDecision.ofLeader(rules, counted.total(), best.get(0), best.get(1), eligible);
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        return decide(((OptionTally) tally).sums(), rules, eligible);
    }

    @Override
    public Decision decide(Sums sums, Rules rules, Eligibility eligible) {
        return SingleWinnerDecision.decide(sums.scores(), sums.cast(), rules, eligible, Trace.NONE);
    }
}
