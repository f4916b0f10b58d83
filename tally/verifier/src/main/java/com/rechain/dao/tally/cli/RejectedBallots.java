package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.Fault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums up the ballots of a vote file that were not counted, by the rule that they break. It keeps
 * only sums and the first few positions, so it stays small, however many ballots are rejected.
 */
final class RejectedBallots {
    private static final int SHOWN = 10;

    private final Map<String, RuleViolations> byRule = new LinkedHashMap<>();

    private final String placeFormat;

    RejectedBallots(String placeFormat) {
        this.placeFormat = placeFormat;
    }

    /** All ballots that break one rule. */
    private static final class RuleViolations {
        final Fault example;
        final List<Long> places = new ArrayList<>();
        Count count = Count.ZERO;

        RuleViolations(Fault example) {
            this.example = example;
        }
    }

    /** Adds the ballots at a position of the file. */
    void add(long position, Count count, Fault broken) {
        RuleViolations same =
                byRule.computeIfAbsent(broken.rule(), _ -> new RuleViolations(broken));
        same.count = same.count.plus(count);
        if (same.places.size() < SHOWN) {
            same.places.add(position);
        }
    }

    void write(ArrayNode target) {
        for (Map.Entry<String, RuleViolations> rule : byRule.entrySet()) {
            RuleViolations same = rule.getValue();
            ObjectNode one =
                    target.addObject()
                            .put("rule", rule.getKey())
                            .put("ballots", Long.toString(same.count.ballots()))
                            .put("weight", same.count.weight().toString())
                            .put("ballot", same.places.getFirst().toString())
                            .put("message", same.example.message());
            ArrayNode places = one.putArray("places");
            same.places.forEach(place -> places.add(place.toString()));
        }
    }

    /** How many ballots were rejected, and why the first was; empty if every ballot was counted. */
    String warning(Count counted) {
        if (byRule.isEmpty()) {
            return "";
        }
        Count all =
                byRule.values().stream().map(same -> same.count).reduce(Count.ZERO, Count::plus);
        RuleViolations first = byRule.values().iterator().next();
        return "Rejected %d of %d ballots, with a weight of %s. The first is %s: %s"
                .formatted(
                        all.ballots(),
                        all.ballots() + counted.ballots(),
                        all.weight(),
                        placeFormat.formatted(first.places.getFirst()),
                        first.example.message());
    }
}
