package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;

/**
 * Spends a budget on the options with the most approval, as participatory budgets of cities and
 * Agora's approval votes do. Each option has a cost. The option with the most support is funded
 * first, then the next, as long as the money lasts. Options below the thresholds of the rules are
 * not funded. The score of an option is the weight that approves of it.
 */
public record ParticipatoryBudget() implements VotingSystem, SecretSystem {

    @Override
    public SystemName name() {
        return SystemName.BUDGET;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return Approval.atMost(
                method(rules).mostApprovals(), Approval.check(choice, options, false));
    }

    @Override
    public Parsed<Integer> checkOptions(int options, Rules rules) {
        return method(rules).costs().size() == options
                ? VotingSystem.super.checkOptions(options, rules)
                : Parsed.refused(
                        "rules.method.costs",
                        "one-per-option",
                        "There are %d costs for %d options. Give one cost for each option, in the same order."
                                .formatted(method(rules).costs().size(), options));
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        return decide(Approval.sums((PatternTally) tally, options), rules, eligible);
    }

    @Override
    public Decision decide(Sums sums, Rules rules, Eligibility eligible) {
        BudgetCount count = new BudgetCount(method(rules), rules, sums.cast(), eligible);
        count.spend(sums.scores());
        return MultiWinnerDecision.decide(
                sums.scores(),
                MultiWinnerDecision.ChosenOptions.of(count.funded()),
                sums.cast(),
                rules,
                eligible,
                count.trace());
    }

    private static Method.Budget method(Rules rules) {
        return (Method.Budget) VotingSystem.method(rules);
    }
}
