package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.TokenRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of completing an author's rules, so that they can be frozen. */
public sealed interface RulesOutcome {

    /** The rules, with amounts in the present decimals of the space. */
    record Complete(Rules rules) implements RulesOutcome {}

    /** The rules do not fit the defaults, the decimals or the token of the space. */
    record Refused(Problem problem) implements RulesOutcome {}

    /**
     * Completes the rules of a wording whose amounts have these {@code decimals}.
     *
     * @param token the token of the space; null if it has none
     */
    static RulesOutcome complete(
            Wording wording,
            int decimals,
            @Nullable JsonNode defaults,
            WeightScale space,
            @Nullable TokenRule token) {
        JsonNode usable = token == null ? defaults : SpaceToken.usable(defaults);
        return switch (WeightAmounts.convert(wording, decimals, space.decimals())) {
            case WeightAmounts.Outcome.Unfit(String field) ->
                    new Refused(PublishChecks.unfitAmount(field, space));
            case WeightAmounts.Outcome.Converted(Wording converted) ->
                    withDefaults(converted, usable, space.decimals(), token);
        };
    }

    private static RulesOutcome withDefaults(
            Wording wording, @Nullable JsonNode defaults, int decimals, @Nullable TokenRule token) {
        return switch (VotingSystems.rulesOf(wording, defaults)) {
            case Parsed.Accepted<Rules>(Rules rules)
                    when RunoffRules.isRequiredBy(rules) && !RunoffRules.isPossibleUnder(rules) ->
                    new Refused(PublishChecks.impossibleRunoff());
            case Parsed.Accepted<Rules>(Rules rules) ->
                    SpaceToken.apply(
                            WeightAmounts.scalePreset(rules, wording, defaults, decimals).renewed(),
                            wording,
                            token);
            case Parsed.Refused<Rules>(List<Fault> faults) ->
                    new Refused(PublishChecks.invalidRules(RuleErrors.of(faults)));
        };
    }
}
