package com.rechain.dao.proposal.proposal.lifecycle.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of filling in an author's voting rules with defaults at publishing. {@link #complete}
 * does that; the other factories build the refusals.
 */
public sealed interface RulesOutcome {

    /** The rules, with amounts in the current decimals of the space. */
    record Complete(Rules rules) implements RulesOutcome {}

    /** The rules do not fit the defaults, the decimals or the ERC-20 token of the space. */
    record Refused(Problem problem) implements RulesOutcome {}

    /** Applies the next step to complete rules. A refusal is returned unchanged. */
    default RulesOutcome then(Function<Rules, RulesOutcome> step) {
        return this instanceof Complete(Rules rules) ? step.apply(rules) : this;
    }

    /** Adds the defaults to the rules of a wording whose amounts have these {@code decimals}. */
    static RulesOutcome complete(
            Wording wording, int decimals, @Nullable JsonNode defaults, WeightScale space) {
        return switch (WeightAmounts.convert(wording, decimals, space.decimals())) {
            case WeightAmounts.Outcome.Unfit(String field) -> unfitAmount(field, space);
            case WeightAmounts.Outcome.Converted(Wording converted) ->
                    withDefaults(converted, defaults, space.decimals());
        };
    }

    private static RulesOutcome withDefaults(
            Wording wording, @Nullable JsonNode defaults, int decimals) {
        return switch (VotingSystems.rulesOf(wording, defaults)) {
            case Parsed.Accepted<Rules>(Rules rules)
                    when RunoffRules.isRequiredBy(rules) && !RunoffRules.isPossibleUnder(rules) ->
                    impossibleRunoff();
            case Parsed.Accepted<Rules>(Rules rules) ->
                    new Complete(
                            WeightAmounts.scalePreset(rules, wording, defaults, decimals)
                                    .renewed());
            case Parsed.Refused<Rules>(List<Fault> faults) -> invalidRules(RuleErrors.of(faults));
        };
    }

    /** The space's default rules and the author's rules do not work together. */
    static Refused invalidRules(List<FieldError> errors) {
        return new Refused(
                ProposalProblem.DEFAULT_RULES_UNFIT
                        .with(
                                "Set every rule in the proposal itself, or choose another voting system.")
                        .because(errors));
    }

    /** The rules name an ERC-20 token that the space does not use. */
    static Refused wrongToken() {
        String why = "This is not the token of the space. Leave it out.";
        return unfitForToken(List.of(new FieldError("rules.token", "of-the-space", why)));
    }

    static Refused unfitForToken(List<FieldError> errors) {
        FieldError first = errors.getFirst();
        return new Refused(
                ProposalProblem.TOKEN_RULES_UNFIT
                        .with("`" + first.field() + "`: " + first.message())
                        .because(errors));
    }

    /** The decimals of the space have changed, and cannot represent an amount. */
    private static Refused unfitAmount(String field, WeightScale scale) {
        String why =
                "Weights in this space now have %d decimals, which cannot hold this amount."
                        .formatted(scale.decimals());
        return new Refused(
                ProposalProblem.WEIGHTS_DO_NOT_FIT
                        .with("`" + field + "`: " + why + " Edit it, then publish again.")
                        .because(field, "exact", why));
    }

    /** The default rules ask for a runoff, which the other rules make impossible. */
    private static Refused impossibleRunoff() {
        return new Refused(
                ProposalProblem.DEFAULT_RULES_UNFIT
                        .with(
                                "With the space's default rules, a tie needs a runoff, which is not possible. Set another value for rules.ties in the proposal.")
                        .because(List.of(RuleErrors.runoffImpossible())));
    }
}
