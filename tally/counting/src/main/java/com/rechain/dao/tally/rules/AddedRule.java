package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.ObjectReader;
import java.util.List;

/**
 * The internal extension point for rules that the released {@link Rules} record cannot express.
 * Each has its own top-level field in the rules' JSON. {@link Rules#parse} refuses that field; the
 * package {@code api} accepts it.
 */
public interface AddedRule {
    /** Every added rule, in the order in which they are applied. */
    List<AddedRule> ALL = List.of();

    String field();

    /** Reports a fault to {@code reader} if the field is wrong, or does not fit the other rules. */
    void check(ObjectReader reader, Rules base);

    /**
     * Changes the result document that the other rules have produced.
     *
     * @param value the content of the field
     * @param tally the ballots, without those that tellers have counted on paper
     */
    void apply(JsonNode value, Tally tally, ObjectNode result);

    /** Returns a fault for each rule of {@code known} that the JSON uses. */
    static List<Fault> refusals(JsonNode rules, List<AddedRule> known) {
        return known.stream()
                .filter(rule -> rules.has(rule.field()))
                .map(rule ->
                        new Fault(
                                rule.field(),
                                "needs-new-api",
                                "The class Rules cannot express this rule. Read these rules with com.rechain.dao.tally.api.VoteRules."))
                .toList();
    }
}
