package com.rechain.dao.voting.support;

import com.rechain.dao.tally.rules.SystemName;
import java.util.List;

/** Rules and two different choices for each voting system. */
public final class SampleVotes {
    public static final String QUORUM =
            "\"quorum\":{\"base\":\"PRESENT_OR_REPRESENTED\",\"comparison\":\"GE\",\"numerator\":\"3\",\"denominator\":\"4\"}";

    private SampleVotes() {}

    public static String rules(SystemName system) {
        return switch (system) {
            case OPTIMISTIC -> "{}";
            case STV -> "{%s,\"method\":{\"seats\":\"2\"}}".formatted(QUORUM);
            case BUDGET ->
                    "{%s,\"method\":{\"budget\":\"10\",\"costs\":[\"6\",\"5\",\"4\"]}}"
                            .formatted(QUORUM);
            default -> "{" + QUORUM + "}";
        };
    }

    public static List<String> choices(SystemName system) {
        return switch (system) {
            case BASIC, OPTIMISTIC, SINGLE_CHOICE -> List.of("1", "2");
            case APPROVAL, BUDGET -> List.of("[1,3]", "[2,3]");
            case WEIGHTED, QUADRATIC -> List.of("{\"1\":2.5,\"2\":1}", "{\"2\":1,\"3\":2}");
            case SCORE -> List.of("{\"1\":10,\"2\":3}", "{\"3\":7}");
            case RANKED_CHOICE, STV -> List.of("[1,3]", "[2,[],1]");
            case BORDA, COPELAND, SCHULZE -> List.of("[1,3,2]", "[[2,3],1]");
        };
    }
}
