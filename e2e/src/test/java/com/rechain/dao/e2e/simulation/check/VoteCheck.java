package com.rechain.dao.e2e.simulation.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.act.Wire;
import com.rechain.dao.e2e.simulation.model.Count;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Text;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The pages of a vote that are the same for all. */
record VoteCheck(Pages pages, Model model, Poll poll) {

    void all() {
        proposal(get(""));
        if (poll.state == Poll.State.CANCELED) {
            Reply result = pages.reply(Name.OLGA, Club.votePath(poll.id) + "/result");
            Rule.AGREEMENT.require(
                    !result.succeeded(), "a canceled vote has a result", result.body());
            if (poll.meeting == null) {
                Rule.AGREEMENT.requireSame(
                        "the state of a canceled vote's tally",
                        get("/tally").path("state").asText(),
                        "CANCELED");
            }
            return;
        }
        electorate(get("/electorate/voters").path("items"));
        if (poll.state == Poll.State.COUNTED) {
            result(get("/result?explain=true"));
            Rule.WEIGHT.requireSame(
                    "the ballots and their weights",
                    Pages.lines(
                            get("/ballots").path("items"),
                            ballot ->
                                    pages.name(ballot.path("voterId"))
                                            + " "
                                            + ballot.path("weight").asText()),
                    Pages.lines(
                            poll.ballots.keySet().stream()
                                    .map(voter -> voter + " " + poll.weightInHand(voter))));
        } else if (poll.meeting == null) {
            totals("the live tally", get("/tally"), "weight");
            // Reading this list enters former invitees among the voters, so half of the votes go
            // without.
            if (model.polls.size() % 2 == 0) {
                missing(get("/turnout/missing-voters").path("items"));
            }
        }
    }

    private void proposal(JsonNode shown) {
        Text text = poll.question.text();
        Rule.AGREEMENT.requireSame(
                "a vote's state",
                shown.path("state")
                        .asText()
                        .replace("ACTIVE", "OPEN")
                        .replace("COMPLETED", Count.SUCCEEDED),
                poll.outcome());
        Rule.AGREEMENT.requireSame("a vote's text", Wire.text(shown), text);
        Rule.AGREEMENT.requireSame(
                "who has withdrawn", options(shown.path("withdrawn")), poll.withdrawn);
    }

    /** Until the end, someone who has accepted since the start may still be listed as invited. */
    private void electorate(JsonNode voters) {
        Rule.WEIGHT.requireSame(
                "who could vote",
                voters.valueStream()
                        .map(voter ->
                                (voter.path("invited").asBoolean()
                                                ? voter.path("name").asText()
                                                : pages.name(voter.path("userId")))
                                        + "="
                                        + voter.path("ownWeight").asText())
                        .sorted()
                        .toList(),
                List.copyOf(Pages.lines(poll.weights)));
        if (!poll.isOpen()) {
            Set<String> invited =
                    Pages.lines(
                            voters.valueStream()
                                    .filter(voter -> voter.path("invited").asBoolean())
                                    .map(voter -> voter.path("name").asText()));
            Rule.AGREEMENT.requireSame(
                    "who was only invited at the end",
                    invited,
                    Pages.lines(poll.invitedAtEnd.stream()));
        }
    }

    /** It may leave out those who are no longer members. */
    private void missing(JsonNode voters) {
        Set<String> shown =
                Pages.lines(
                        voters,
                        voter ->
                                voter.path("invited").asBoolean()
                                        ? voter.path("displayName").asText()
                                        : pages.name(voter.path("voterId")));
        Set<Name> known = model.register(false).keySet();
        shown.removeAll(
                Pages.lines(poll.weights.keySet().stream().filter(name -> !known.contains(name))));
        Rule.AGREEMENT.requireSame(
                "who has not voted",
                shown,
                Pages.lines(
                        poll.weights.keySet().stream()
                                .filter(name ->
                                        known.contains(name) && poll.hasWeightToCast(name))));
    }

    private void result(JsonNode shown) {
        Count count = Count.of(poll);
        JsonNode result = shown.path("result");
        totals("the result", result, "cast/weight");
        Rule.AGREEMENT.requireSame(
                "the outcome, the winners, and the people in the quorum",
                Pages.values(
                        Pages.fields(result, "outcome", "quorum/measured", "quorum/whole"),
                        options(result.path("winners"))),
                Pages.values(
                        count.outcome(),
                        poll.present().size(),
                        poll.weights.size(),
                        new TreeSet<>(count.winners())));
        Rule.EXPLANATION.require(
                shown.path("steps").findValuesAsText("code").containsAll(count.reasons()),
                "the explanation lacks a rule",
                count.reasons() + " in " + shown.path("explanation"));
    }

    private void totals(String subject, JsonNode shown, String weight) {
        Rule.WEIGHT.requireSame(
                subject,
                Pages.values(
                        Pages.fields(shown, weight),
                        shown.path("scores").findValuesAsText("score")),
                Pages.values(
                        poll.weightOf(poll.counted()),
                        poll.question.text().choices().stream().map(poll::score).toList()));
    }

    private Set<String> options(JsonNode numbers) {
        return Pages.lines(
                numbers, number -> poll.question.text().choices().get(number.asInt() - 1));
    }

    private JsonNode get(String below) {
        return pages.get(Club.votePath(poll.id) + below);
    }
}
