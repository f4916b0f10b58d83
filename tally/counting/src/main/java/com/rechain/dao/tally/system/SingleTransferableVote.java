package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;

/**
 * Fills several seats by a single transferable vote (Hare 1859; Hill 1988 tells the history). Each
 * ballot counts for its highest option that is still in. An option that reaches the quota is
 * elected. Its surplus is passed on from all of its ballots in equal parts (the weighted inclusive
 * Gregory method), in exact fractions. If there is no surplus, the option with the least weight is
 * eliminated. Options that differ only by their place in the list are tied for the last seats; this
 * does not affect seats that were won before. The score is the weight with which an option was
 * elected.
 */
public record SingleTransferableVote() implements VotingSystem {

    @Override
    public SystemName name() {
        return SystemName.STV;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return RankedBallotRules.of(seats(rules).marks()).check(choice, options);
    }

    @Override
    public Parsed<Integer> checkOptions(int options, Rules rules) {
        return seats(rules).seats() < options
                ? VotingSystem.super.checkOptions(options, rules)
                : Parsed.refused(
                        "rules.method.seats",
                        "fewer-than-options",
                        "There must be more options than seats. For fewer candidates, use approval with seats.");
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        StvRoundsCount count =
                new StvRoundsCount(options, seats(rules), rules.edition(), eligible.withdrawn());
        ((PatternTally) tally).forEachWeight(count::add);
        StvRoundsCount.StvResult end = count.run();
        return MultiWinnerDecision.decide(
                end.scores(), end.chosen(), tally.total(), rules, eligible, end.trace());
    }

    private static Method.Seats seats(Rules rules) {
        return (Method.Seats) VotingSystem.method(rules);
    }
}
