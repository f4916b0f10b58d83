package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.ObjectReader;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;

/** An added rule for tests: with fewer ballots than {@code voidBelow}, the vote is void. */
public final class ExampleAddedRule implements AddedRule {
    public static final List<AddedRule> KNOWN = List.of(new ExampleAddedRule());

    /** What {@link Rules#parse} answers once this rule is in {@link AddedRule#ALL}. */
    public static Parsed<Rules> parseWithReleasedApi(JsonNode json) {
        return new RulesReader(json).read(KNOWN);
    }

    @Override
    public String field() {
        return "voidBelow";
    }

    @Override
    public void check(ObjectReader reader, Rules base) {
        reader.whole(field(), 1, 100);
    }

    @Override
    public void apply(JsonNode value, Tally tally, ObjectNode result) {
        if (result.at("/cast/ballots").asLong() < value.asLong()) {
            result.put("outcome", "VOID").putArray("winners");
        }
    }
}
