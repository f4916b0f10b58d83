package com.rechain.dao.e2e.simulation.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.act.Wire;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Text;
import java.util.Set;

/** The page of a meeting: its texts, and the outcomes of its votes. */
record AgendaCheck(Pages pages, Meeting meeting) {

    void all() {
        JsonNode shown = pages.get(Club.meetingPath(meeting.id));
        Rule.AGREEMENT.requireSame(
                "the meeting's state and number of items",
                Pages.values(shown.path("state").asText(), shown.path("items").size()),
                Pages.values(meeting.state, meeting.items.size()));
        Rule.EDITS.requireSame("the notes", shown.path("notes").asText(), meeting.notes);
        meeting.items.forEach(item -> item(Wire.subject(shown, item.id), item));
        meeting.amendments()
                .forEach(amendment ->
                        Rule.EDITS.requireSame(
                                "an amendment",
                                Wire.text(Wire.subject(shown, amendment.id).path("text")),
                                amendment.text));
        Rule.AGREEMENT.requireSame(
                "the outcomes on the agenda",
                Pages.lines(
                        shown.findValues("votes").stream()
                                .flatMap(JsonNode::valueStream)
                                .map(vote ->
                                        Pages.fields(vote, "proposalId", "noBallots")
                                                + " "
                                                + vote.path("outcome").asText("OPEN"))),
                Pages.lines(
                        meeting.polls.stream()
                                .map(poll ->
                                        Pages.values(
                                                poll.id,
                                                poll.state == Poll.State.COUNTED
                                                        && poll.ballots.isEmpty(),
                                                poll.outcome()))));
    }

    private static void item(JsonNode shown, Item item) {
        Text text = Wire.text(shown.path("text"));
        Set<String> withdrawn = Pages.lines(shown.path("withdrawn"), JsonNode::asText);
        Rule.EDITS.requireSame("an item's text", text.body(), item.text.body());
        Rule.AGREEMENT.requireSame(
                "an item's candidates",
                text.choices().stream().filter(one -> !withdrawn.contains(one)).toList(),
                item.text.choices().stream().filter(one -> !item.withdrawn.contains(one)).toList());
    }
}
