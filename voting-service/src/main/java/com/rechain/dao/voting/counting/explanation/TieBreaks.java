package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.Method.TieBreak;
import org.jspecify.annotations.Nullable;

/** Finds and describes the rule that broke a tie, for the explanation of a result. */
final class TieBreaks {
    private TieBreaks() {}

    /** The end of a sentence about a tie-break. */
    static String by(TieBreak tieBreak) {
        String what =
                switch (tieBreak) {
                    case LISTED -> "the order of the list";
                    case REVERSED -> "the reversed order of the list";
                    case EARLIER_ROUNDS -> "earlier rounds";
                    case SEEDED -> "the published seed";
                };
        return "by " + what + " among those that are level";
    }

    /** The tie-break named in a round or budget step of a result; null if there was no tie. */
    static @Nullable TieBreak in(JsonNode named) {
        return named.has("tieBreak") ? TieBreak.valueOf(named.path("tieBreak").asText()) : null;
    }

    /**
     * The tie-break in a round, counted from 0. Corrects older results, which say EARLIER_ROUNDS
     * even where the options were tied in every round and the list order decided.
     */
    static @Nullable TieBreak inRound(JsonNode rounds, int round) {
        TieBreak named = in(rounds.path(round));
        return named == TieBreak.EARLIER_ROUNDS && isTiedInAllRounds(rounds, round)
                ? TieBreak.LISTED
                : named;
    }

    /**
     * Whether the option that was picked had the same weight as another one in all rounds so far.
     */
    private static boolean isTiedInAllRounds(JsonNode rounds, int round) {
        JsonNode last = rounds.path(round);
        int picked =
                last.has("transfer")
                        ? last.at("/transfer/choice").asInt()
                        : last.at("/eliminated/0").asInt();
        return last.path("standing")
                .valueStream()
                .map(standing -> standing.path("choice").asInt())
                .anyMatch(other -> other != picked && isTiedUpTo(rounds, round, picked, other));
    }

    private static boolean isTiedUpTo(JsonNode rounds, int last, int option, int other) {
        for (int i = 0; i <= last; i++) {
            JsonNode standing = rounds.path(i).path("standing");
            if (!weight(standing, option).equals(weight(standing, other))) {
                return false;
            }
        }
        return true;
    }

    private static String weight(JsonNode standing, int option) {
        return standing.valueStream()
                .filter(one -> one.path("choice").asInt() == option)
                .map(one -> one.path("weight").asText())
                .findFirst()
                .orElse("");
    }
}
