package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.weight.RuleAmounts;
import com.rechain.dao.platform.domain.weight.RuleAmounts.Conversion;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the amounts of voting weight (such as a quorum) in a proposal's rules and actions, and
 * converts them when the number of decimals of the space's weights changes.
 */
public final class WeightAmounts {
    private WeightAmounts() {}

    /** The result of converting a wording. */
    public sealed interface Outcome {
        record Converted(Wording wording) implements Outcome {}

        /** The amount in this field cannot be represented with the target decimals. */
        record Unfit(String field) implements Outcome {}
    }

    /** Whether the rules or actions contain an amount of weight. */
    public static boolean hasAmounts(Wording wording) {
        return hasAmounts(rules(wording), wording.plan().actionsJson());
    }

    /** Whether unvalidated rules or actions contain an amount of weight. */
    public static boolean hasAmounts(@Nullable JsonNode rules, @Nullable JsonNode actions) {
        return (rules != null && !RuleAmounts.inRules(rules).isEmpty())
                || (actions != null
                        && actions.valueStream()
                                .anyMatch(action ->
                                        !RuleAmounts.inSettings(action.path("changes")).isEmpty()));
    }

    /** Converts the wording's amounts to other decimals, without changing their meaning. */
    public static Outcome convert(Wording wording, int fromDecimals, int toDecimals) {
        if (fromDecimals == toDecimals || !hasAmounts(wording)) {
            return new Outcome.Converted(wording);
        }
        List<Action> actions = new ArrayList<>(wording.plan().actions());
        for (int i = 0; i < actions.size(); i++) {
            if (actions.get(i) instanceof Action.Settings(ObjectNode changes)) {
                switch (RuleAmounts.inSettings(changes).convert(fromDecimals, toDecimals)) {
                    case Conversion.Converted(JsonNode json) ->
                            actions.set(i, new Action.Settings((ObjectNode) json));
                    case Conversion.Unfit(String field) -> {
                        return new Outcome.Unfit("actions[" + i + "].changes." + field);
                    }
                }
            }
        }
        Wording planned = wording.with(actions);
        return switch (RuleAmounts.inRules(rules(wording)).convert(fromDecimals, toDecimals)) {
            case Conversion.Unfit(String field) -> new Outcome.Unfit("rules." + field);
            case Conversion.Converted(JsonNode json) ->
                    new Outcome.Converted(
                            wording.rules() == null
                                    ? planned
                                    : planned.withRules(CanonicalJson.text(json)));
        };
    }

    /**
     * Scales the amounts that come from a preset, which are whole units, to the space's decimals.
     * An amount comes from a preset if neither the author nor the space has set it.
     */
    public static Rules scalePreset(
            Rules complete, Wording wording, @Nullable JsonNode defaults, int decimals) {
        ObjectNode inherited = complete.toJson();
        rules(wording).fieldNames().forEachRemaining(inherited::remove);
        if (defaults != null) {
            defaults.fieldNames().forEachRemaining(inherited::remove);
        }
        RuleAmounts amounts = RuleAmounts.inRules(inherited);
        if (amounts.isEmpty()
                || !(amounts.convert(0, decimals)
                        instanceof Conversion.Converted(ObjectNode scaled))) {
            return complete;
        }
        ObjectNode json = complete.toJson();
        json.setAll(scaled);
        return Rules.parse(json).orElseThrow();
    }

    private static JsonNode rules(Wording wording) {
        return wording.rules() == null
                ? JsonNodeFactory.instance.objectNode()
                : StrictJson.parse(wording.rules()).orElseThrow();
    }
}
