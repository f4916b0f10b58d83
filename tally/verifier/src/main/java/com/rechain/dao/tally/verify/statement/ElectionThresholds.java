package com.rechain.dao.tally.verify.statement;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.rules.ApprovalBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.verify.check.Fields;
import java.math.BigInteger;

/** Adds an election's thresholds ("bars") to its result, which only lists who missed them. */
final class ElectionThresholds {

    private ElectionThresholds() {}

    /** Returns other results unchanged. The added thresholds have a measured value of 0. */
    static JsonNode addTo(JsonNode result, Rules rules) {
        if (!result.has("election")) {
            return result;
        }
        ObjectNode whole = result.deepCopy();
        if (rules.approval() != null) {
            JsonNode rule = rules.toJson().path("approval");
            whole.set("approval", bar(rule, base(result, rules.approval().base())));
        }
        if (rules.minimumApproval() != null) {
            JsonNode rule = rules.toJson().path("minimumApproval");
            whole.set("minimumApproval", bar(rule, base(result, ApprovalBase.ELIGIBLE)));
        }
        return whole;
    }

    private static BigInteger base(JsonNode result, ApprovalBase base) {
        BigInteger cast = Fields.weight(result.path("cast"), "weight");
        JsonNode present = result.at("/eligible/present");
        return switch (base) {
            case FOR_AGAINST -> cast.subtract(Fields.weight(result.path("election"), "blank"));
            case CAST -> cast;
            case ELIGIBLE -> Fields.weight(result.path("eligible"), "weight");
            case PRESENT_WEIGHT ->
                    present.isMissingNode() ? cast : Fields.weight(present, "weight");
        };
    }

    private static JsonNode bar(JsonNode rule, BigInteger base) {
        ObjectNode bar = rule.deepCopy();
        BigInteger whole = rule.has("amount") ? Fields.weight(rule, "amount") : base;
        if (rule.has("amount")) {
            bar.put("numerator", "1").put("denominator", "1");
        }
        return bar.put("measured", "0")
                .put("whole", whole.toString())
                .put("right", whole.multiply(Fields.weight(bar, "numerator")).toString());
    }
}
