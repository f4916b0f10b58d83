package com.rechain.dao.e2e.simulation.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.List;
import java.util.stream.Stream;

/** What one member reads about their own part in a vote. */
record VoterCheck(Pages pages, Poll poll, Name name) {

    /** Reading would enter a former invitee among the voters, which must also happen without it. */
    void all() {
        if (poll.state == Poll.State.CANCELED
                || (poll.invitees.contains(name) && !poll.ballots.containsKey(name))) {
            return;
        }
        status(pages.get(name, Club.votePath(poll.id) + "/ballot/status"));
        if (poll.meeting == null) {
            startPage(pages.get(name, "/api/v1/users/me/vote-overview"));
        }
    }

    private void status(JsonNode shown) {
        JsonNode choice = shown.at("/ballot/choice");
        List<String> choices = poll.question.text().choices();
        Rule.AGREEMENT.requireSame(
                "a member's ballot",
                Pages.values(
                        name,
                        (choice.isInt() ? Stream.of(choice) : choice.valueStream())
                                .map(tick -> choices.get(tick.asInt() - 1))
                                .toList()),
                Pages.values(name, poll.ballots.getOrDefault(name, List.of())));
        JsonNode voter = shown.path("voter");
        Rule.WEIGHT.requireSame(
                "a member's own weight, weight in hand, and holder",
                Pages.values(
                        name,
                        voter.path("ownWeight").asInt(),
                        voter.path("weight").asInt(),
                        Pages.lines(
                                voter.path("given"),
                                flow -> pages.name(flow.at("/path/0/delegateId")))),
                Pages.values(
                        name,
                        poll.weights.getOrDefault(name, 0),
                        weight(),
                        Pages.lines(Stream.ofNullable(poll.holders.get(name)))));
    }

    /** A meeting hides until the end which givers have voted. */
    private int weight() {
        return poll.meeting != null && poll.isOpen()
                ? poll.weightOf(
                        poll.weights.keySet().stream()
                                .filter(member ->
                                        member == name || poll.holders.get(member) == name)
                                .toList())
                : poll.weightInHand(name);
    }

    private void startPage(JsonNode shown) {
        boolean canVote = poll.weights.containsKey(name);
        boolean hasVoted = poll.ballots.containsKey(name);
        Rule.AGREEMENT.requireSame(
                "whether a member's start page asks to vote, or says why not",
                Pages.values(name, has(shown.at("/pending/items")), has(shown.path("ineligible"))),
                Pages.values(
                        name, poll.isOpen() && canVote && !hasVoted, poll.isOpen() && !canVote));
    }

    private boolean has(JsonNode list) {
        return list.findValuesAsText("proposalId").contains(poll.id);
    }
}
