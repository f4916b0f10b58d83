package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.SortedSet;

/**
 * Instant runoff (Ware 1871). Each ballot counts for its highest option that is still in. While no
 * option has more than half of the counting weight, the option with the least is eliminated. The
 * rules define what happens to skipped ranks, overvotes and duplicates (as in RCTab), whether
 * options without a chance are eliminated together, when the count ends, and how ties are broken.
 * The scores are those of the last round.
 */
public record RankedChoice() implements VotingSystem {

    @Override
    public SystemName name() {
        return SystemName.RANKED_CHOICE;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return RankedBallotRules.of(((Method.Runoff) VotingSystem.method(rules)).marks())
                .check(choice, options);
    }

    @Override
    public Parsed<Integer> checkOptions(int options, Rules rules) {
        SortedSet<Integer> first = ((Method.Runoff) VotingSystem.method(rules)).leaveFirst();
        return first.isEmpty() || first.last() <= options
                ? VotingSystem.super.checkOptions(options, rules)
                : Parsed.refused(
                        "rules.method.leaveFirst",
                        "option-of-proposal",
                        "The options are 1 to %d.".formatted(options));
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        RunoffCount count =
                new RunoffCount(
                        options, (Method.Runoff) VotingSystem.method(rules), rules.edition());
        ((PatternTally) tally).forEachWeight(count::add);
        RunoffCount.RunoffCountResult end = count.run();
        // Without any ballot all options are tied, and none leads.
        boolean empty = tally.total().weight().signum() == 0 && rules.edition() != Edition.FIRST;
        List<Integer> leaders = empty ? List.of() : end.leaders();
        return SingleWinnerDecision.decide(
                end.scores(), leaders, tally.total(), rules, eligible, end.trace());
    }
}
