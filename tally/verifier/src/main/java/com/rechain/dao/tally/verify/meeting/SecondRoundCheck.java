package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TieRule;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a second round has the candidates, seats and rules that the first requires. */
final class SecondRoundCheck {

    private SecondRoundCheck() {}

    /** Whether the result calls for a second round. */
    static boolean isDue(ShownVote first) {
        JsonNode result = Fields.json(first.document());
        Rules rules = first.rules();
        boolean lacksMajority = result.path("election").has("secondRound");
        boolean isTie =
                rules.ties() == TieRule.RUNOFF
                        && !result.path("tied").isEmpty()
                        && (first.outcome().equals(Verdict.TIED.name())
                                || (rules.isElection()
                                        && first.outcome().equals(Verdict.SUCCEEDED.name())));
        return lacksMajority || isTie;
    }

    static boolean follows(ShownVote first, ShownVote second) {
        JsonNode result = Fields.json(first.document());
        Rules rules = first.rules();
        boolean lacksMajority = result.path("election").has("secondRound");
        JsonNode advancing = result.at(lacksMajority ? "/election/secondRound" : "/tied");
        return isDue(first)
                && second.title().equals(first.title())
                && second.body().equals(first.body())
                && second.frame().choices().equals(choices(first, advancing))
                && second.rules().toJson().equals(rulesAfter(rules, result));
    }

    private static List<String> choices(ShownVote first, JsonNode standing) {
        List<String> all = first.frame().choices();
        Stream<Integer> noneOfTheOthers =
                Stream.ofNullable(first.rules().provisions().defaultOption())
                        .map(option -> option.among(all.size()));
        return first.rules().system() == SystemName.BASIC
                ? all
                : Stream.concat(standing.valueStream().map(JsonNode::asInt), noneOfTheOthers)
                        .map(option -> all.get(Math.clamp(option, 1, all.size()) - 1))
                        .toList();
    }

    /** The expected rules: the first round's, adjusted to the seats that are still open. */
    private static JsonNode rulesAfter(Rules first, JsonNode result) {
        ObjectNode json = first.toJson();
        if (first.method() instanceof Method.Electing election) {
            int openSeats = election.seats() - result.path("winners").size();
            json.withObjectProperty("method")
                    .put("seats", Integer.toString(openSeats))
                    .put(
                            "mostApprovals",
                            Integer.toString(Math.min(openSeats, election.mostApprovals())));
        }
        if (result.path("election").has("secondRound")) {
            json.remove(List.of("approval", "minimumApproval"))
                    .withObjectProperty("method")
                    .remove("secondRound");
        }
        if (json.get("defaultOption") instanceof ObjectNode noneOfTheOthers) {
            noneOfTheOthers.remove("option");
        }
        return first.ties() == TieRule.RUNOFF ? json.put("ties", TieRule.STATUS_QUO.code()) : json;
    }
}
