package com.rechain.dao.tally.outcome;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.TieRule;
import java.util.ArrayList;
import java.util.List;

/**
 * A reason ("ground") why some options did not win. {@link DecidedBy} names one rule for the whole
 * vote, but several can apply. Both are derived from the result, and are not part of it.
 *
 * @param options counted from 1
 */
public record Ground(Rule rule, List<Integer> options) {

    /** The reason why the options did not win. */
    public enum Rule {
        /** They have withdrawn. */
        WITHDRAWAL,
        /** They have no vote. */
        NO_VOTE,
        /** They have no more votes than the default option. */
        DEFAULT_OPTION,
        /** They miss the threshold {@code approval}. */
        MAJORITY,
        /** They miss the threshold {@code minimumApproval}. */
        MINIMUM,
        /** They lack a majority, and go on to a second round. */
        SECOND_ROUND,
        /** They are tied, and the tie rule calls for a second vote. */
        RUNOFF,
        /** They are tied, and the tie rule lets none of them win. */
        TIE
    }

    public Ground {
        options = List.copyOf(options);
    }

    /**
     * Derives the grounds from a result. Omits those that the document already states, such as the
     * thresholds of a single winner.
     *
     * @param result a result document, such as {@link ResultJson} writes
     */
    public static List<Ground> of(Rules rules, JsonNode result) {
        List<Ground> grounds = new ArrayList<>();
        grounds.add(new Ground(Rule.WITHDRAWAL, numbers(result.at("/eligible/withdrawn"))));
        DecidedBy by = DecidedBy.of(result);
        if (by != DecidedBy.QUORUM && by != DecidedBy.SURVEY) {
            grounds.addAll(new MissedThresholds(rules, result).all());
            grounds.add(new Ground(Rule.SECOND_ROUND, numbers(result.at("/election/secondRound"))));
        }
        if ((by == DecidedBy.TIE || by == DecidedBy.SEATS) && !result.has("drawn")) {
            Rule ofTies = rules.ties() == TieRule.RUNOFF ? Rule.RUNOFF : Rule.TIE;
            grounds.add(new Ground(ofTies, numbers(result.path("tied"))));
        }
        return grounds.stream().filter(ground -> !ground.options().isEmpty()).toList();
    }

    static List<Integer> numbers(JsonNode array) {
        return array.valueStream().map(JsonNode::asInt).toList();
    }
}
