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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of completing an author's rules, so that they can be frozen. */
public sealed interface RulesOutcome {

    /** The rules, with amounts in the present decimals of the space. */
    record Complete(Rules rules) implements RulesOutcome {}

    /** The rules do not fit the defaults or the decimals of the space. */
    record Refused(Problem problem) implements RulesOutcome {}

    /** Completes the rules of a wording whose amounts have these {@code decimals}. */
    static RulesOutcome complete(
            Wording wording, int decimals, @Nullable JsonNode defaults, WeightScale space) {
        return switch (WeightAmounts.convert(wording, decimals, space.decimals())) {
            case WeightAmounts.Outcome.Unfit(String field) ->
                    new Refused(PublishChecks.unfitAmount(field, space));
            case WeightAmounts.Outcome.Converted(Wording converted) ->
                    withDefaults(converted, defaults, space.decimals());
        };
    }

    private static RulesOutcome withDefaults(
            Wording wording, @Nullable JsonNode defaults, int decimals) {
        return switch (VotingSystems.rulesOf(wording, defaults)) {
            case Parsed.Accepted<Rules>(Rules rules)
                    when RunoffRules.isRequiredBy(rules) && !RunoffRules.isPossibleUnder(rules) ->
                    new Refused(PublishChecks.impossibleRunoff());
            case Parsed.Accepted<Rules>(Rules rules) ->
                    new Complete(
                            WeightAmounts.scalePreset(rules, wording, defaults, decimals)
                                    .renewed());
            case Parsed.Refused<Rules>(List<Fault> faults) ->
                    new Refused(PublishChecks.invalidRules(RuleErrors.of(faults)));
        };
    }
}
