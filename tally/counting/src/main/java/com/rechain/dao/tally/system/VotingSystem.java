package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.rules.SystemName;
import java.util.Objects;
import java.util.Optional;

/**
 * A voting system: which ballots are valid, how they are added up, and how the sum decides. It has
 * no state. This interface is released, so it gets no more cases: see tally/README.md.
 */
public sealed interface VotingSystem
        permits Basic,
                Optimistic,
                SingleChoice,
                Approval,
                Weighted,
                Quadratic,
                Score,
                Borda,
                RankedChoice,
                SingleTransferableVote,
                Copeland,
                Schulze,
                ParticipatoryBudget {

    /** The most options that a proposal can offer. */
    int MAX_OPTIONS = 500;

    /** The most options in systems that compare all pairs, whose cost is cubic. */
    int MAX_PAIRED_OPTIONS = 50;

    static VotingSystem of(SystemName name) {
        return switch (name) {
            case BASIC -> new Basic();
            case OPTIMISTIC -> new Optimistic();
            case SINGLE_CHOICE -> new SingleChoice();
            case APPROVAL -> new Approval();
            case WEIGHTED -> new Weighted();
            case QUADRATIC -> new Quadratic();
            case SCORE -> new Score();
            case BORDA -> new Borda();
            case RANKED_CHOICE -> new RankedChoice();
            case STV -> new SingleTransferableVote();
            case COPELAND -> new Copeland();
            case SCHULZE -> new Schulze();
            case BUDGET -> new ParticipatoryBudget();
        };
    }

    SystemName name();

    /**
     * Checks whether a vote under these rules can offer this number of options. The accepted value
     * is that number. Options that the rules name must exist.
     */
    default Parsed<Integer> checkOptions(int options, Rules rules) {
        int least = rules.isElection() ? 1 : 2;
        if (options < least || options > mostOptions()) {
            return Parsed.refused(
                    "choices",
                    "options",
                    "%d to %d options are expected.".formatted(least, mostOptions()));
        }
        if (rules.isSecret() && SecretLimits.answers(rules, options) > SecretLimits.ANSWERS) {
            return Parsed.refused(
                    "choices",
                    "secret-size",
                    "A secret ballot can have at most %d answers, and this one has %d. With scores, each number of points for each option is one."
                            .formatted(SecretLimits.ANSWERS, SecretLimits.answers(rules, options)));
        }
        DefaultOption none = rules.provisions().defaultOption();
        return none == null || none.isWithin(options)
                ? new Parsed.Accepted<>(options)
                : Parsed.refused(
                        "rules.defaultOption",
                        "option-of-proposal",
                        "The options are 1 to %d.".formatted(options));
    }

    default int mostOptions() {
        return MAX_OPTIONS;
    }

    /**
     * Checks whether {@code choice} is valid in a vote with this number of options. A valid choice
     * is also valid in its canonical form.
     */
    BallotCheck check(JsonNode choice, int options, Rules rules);

    /**
     * Whether ballots with the same choice but different weights are counted separately, under
     * {@link com.rechain.dao.tally.ballot.WeightedPatternTally#counter}.
     */
    default boolean countsByWeight() {
        return false;
    }

    default Tally emptyTally(int options) {
        return new PatternTally();
    }

    /** Decides a finished tally of this system. */
    Decision decide(Tally tally, int options, Rules rules, Eligibility eligible);

    default Decision decide(Tally tally, int options, Rules rules, Eligible eligible) {
        return decide(tally, options, rules, (Eligibility) eligible);
    }

    /** Compares the participation with the quorum, and shows all numbers. */
    default Arithmetic quorum(Tally tally, Rules rules, Eligibility eligible) {
        return Arithmetic.quorum(
                rules.quorum(),
                Measures.ofLeader(tally.total(), Rational.ZERO, eligible),
                eligible);
    }

    default Arithmetic quorum(Tally tally, Rules rules, Eligible eligible) {
        return quorum(tally, rules, (Eligibility) eligible);
    }

    /** Why the vote can end now; empty if it cannot. */
    default Optional<EarlyEnd> endsEarly(
            Tally tally, int options, Rules rules, Eligibility eligible) {
        return Optional.empty();
    }

    default Optional<EarlyEnd> endsEarly(Tally tally, int options, Rules rules, Eligible eligible) {
        return endsEarly(tally, options, rules, (Eligibility) eligible);
    }

    /** The settings in {@code rules}, for a system that has some. */
    static Method method(Rules rules) {
        return Objects.requireNonNull(rules.method());
    }
}
