package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds voting systems by their names in the API, and completes the rules of proposals. */
public final class VotingSystems {
    private VotingSystems() {}

    public static Optional<SystemName> named(String code) {
        return Arrays.stream(SystemName.values())
                .filter(system -> system.code().equals(code))
                .findFirst();
    }

    /** The names of all voting systems, for messages. */
    public static String names() {
        return Arrays.stream(SystemName.values())
                .map(SystemName::code)
                .collect(Collectors.joining(", "));
    }

    /**
     * The complete rules of {@code wording} in a space with {@code defaults}. The author's values
     * come first, then the space's, then those of the voting system. They are refused if they do
     * not work together.
     */
    public static Parsed<Rules> rulesOf(Wording wording, @Nullable JsonNode defaults) {
        if (!(defaults instanceof ObjectNode object) || object.isEmpty()) {
            return new Parsed.Accepted<>(rulesOf(wording));
        }
        ObjectNode rules = object.deepCopy();
        if (wording.rules() != null
                && StrictJson.parse(wording.rules()).orElseThrow() instanceof ObjectNode chosen) {
            rules.setAll(chosen);
        }
        Parsed<Rules> parsed =
                Rules.parseWithDefaults(named(wording.system()).orElseThrow(), rules);
        return parsed instanceof Parsed.Accepted<Rules>(Rules whole)
                        && VotingSystem.of(whole.system())
                                        .checkOptions(wording.choices().size(), whole)
                                instanceof Parsed.Refused<Integer>(var faults)
                ? new Parsed.Refused<>(faults)
                : parsed;
    }

    /** The complete rules of {@code wording}, which must have been checked. */
    public static Rules rulesOf(Wording wording) {
        SystemName system = named(wording.system()).orElseThrow();
        if (wording.rules() == null) {
            return Rules.defaultsFor(system);
        }
        return Rules.parseWithDefaults(system, StrictJson.parse(wording.rules()).orElseThrow())
                .orElseThrow();
    }
}
