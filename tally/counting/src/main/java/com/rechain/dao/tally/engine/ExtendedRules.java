package com.rechain.dao.tally.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.ObjectReader;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.rules.AddedRule;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A vote's rules: the {@link Rules} record, which cannot change because it is released, plus any
 * rules introduced later ({@link AddedRule}).
 *
 * @param base the released part; its own hash identifies the vote only if nothing is added
 * @param added the value of each added rule, in the order in which they are applied
 */
public record ExtendedRules(Rules base, Map<AddedRule, JsonNode> added) {

    /** Reads complete rules. */
    public static Parsed<ExtendedRules> parse(JsonNode json, List<AddedRule> known) {
        return read(json, known, Rules::parse);
    }

    /** Reads rules that name their system, and takes missing fields from its defaults. */
    public static Parsed<ExtendedRules> parseWithDefaults(JsonNode json, List<AddedRule> known) {
        ObjectReader reader = ObjectReader.of(json);
        return reader.coded("system", SystemName.class)
                .map(system -> read(json, known, base -> Rules.parseWithDefaults(system, base)))
                .orElseGet(() -> new Parsed.Refused<>(reader.faults()));
    }

    private static Parsed<ExtendedRules> read(
            JsonNode json, List<AddedRule> known, Function<JsonNode, Parsed<Rules>> readBase) {
        JsonNode rest = json.deepCopy();
        Map<AddedRule, JsonNode> added = new LinkedHashMap<>();
        for (AddedRule rule : known) {
            if (rest instanceof ObjectNode fields && fields.has(rule.field())) {
                added.put(rule, fields.remove(rule.field()));
            }
        }
        Parsed<Rules> base = readBase.apply(rest);
        if (base instanceof Parsed.Refused<Rules>(var faults)) {
            return new Parsed.Refused<>(faults);
        }
        ObjectReader reader = ObjectReader.of(json);
        added.keySet().forEach(rule -> rule.check(reader, base.orElseThrow()));
        return reader.isFaultless()
                ? new Parsed.Accepted<>(new ExtendedRules(base.orElseThrow(), added))
                : new Parsed.Refused<>(reader.faults());
    }

    public Parsed<Integer> checkOptions(int options) {
        return VotingSystem.of(base.system()).checkOptions(options, base);
    }

    public String canonical() {
        ObjectNode json = base.toJson();
        added.forEach((rule, value) -> json.set(rule.field(), value));
        return CanonicalJson.text(json);
    }

    public String hash() {
        return Sha256.hex(canonical());
    }
}
