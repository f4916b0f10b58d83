package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.TreeSet;

/**
 * A ballot names any number of options, and each of them gets the full weight: score_i = Σ w_v [i ∈
 * choice_v] (Brams and Fishburn 1978). So the scores can add up to more than the weight cast.
 * Shares are taken of the weight cast. An empty ballot is refused, unless the rules allow it; then
 * it counts in the turnout. With seats in the rules, it is a {@link SeatElection}.
 */
public record Approval() implements VotingSystem, SecretSystem {

    @Override
    public SystemName name() {
        return SystemName.APPROVAL;
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return rules.method() instanceof Method.Electing election
                ? atMost(election.mostApprovals(), check(choice, options, election.none()))
                : check(choice, options, ((Method.Approving) VotingSystem.method(rules)).none());
    }

    /** Refuses a ballot with more than {@code most} options; 0 allows any number. */
    static BallotCheck atMost(int most, BallotCheck check) {
        return most > 0
                        && check instanceof BallotCheck.Valid(Choice.Approved(var approved))
                        && approved.size() > most
                ? BallotCheck.invalid(
                        "choice",
                        "approvals",
                        "At most %d options may be approved.".formatted(most))
                : check;
    }

    /**
     * The ballot rules of approval.
     *
     * @param none whether a ballot may approve of nothing
     */
    static BallotCheck check(JsonNode choice, int options, boolean none) {
        if (!choice.isArray()) {
            return BallotCheck.invalid(
                    "choice", "list", "A list of option numbers is expected, such as [1,3].");
        }
        TreeSet<Integer> approved = new TreeSet<>();
        BallotCheck error = OptionNumberRules.addEach(choice, options, approved);
        if (error != null) {
            return error;
        }
        if (approved.isEmpty() && !none) {
            return BallotCheck.invalid(
                    "choice", "empty", "The list is empty. Approve at least one option.");
        }
        return new BallotCheck.Valid(new Choice.Approved(approved));
    }

    @Override
    public Parsed<Integer> checkOptions(int options, Rules rules) {
        return rules.isElection() && rules.candidates(options).isEmpty()
                ? Parsed.refused("choices", "candidates", "An election needs a candidate.")
                : VotingSystem.super.checkOptions(options, rules);
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        return decide(sums((PatternTally) tally, options), rules, eligible);
    }

    @Override
    public Decision decide(Sums sums, Rules rules, Eligibility eligible) {
        return rules.method() instanceof Method.Electing election
                ? new SeatElection(election, sums, rules, eligible).decide()
                : SingleWinnerDecision.decide(
                        sums.scores(), sums.cast(), rules, eligible, Trace.NONE);
    }

    /** The weight that approves of each option, and of none. */
    static Sums sums(PatternTally tally, int options) {
        OptionSums sums = new OptionSums(options);
        tally.forEachWeight((choice, weight) ->
                ((Choice.Approved) choice).options().forEach(option -> sums.add(option, weight)));
        return sums.toSums(tally.total(), tally.weightOf(new Choice.Approved(new TreeSet<>())));
    }
}
