package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Amendment;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Question;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Terms;
import com.rechain.dao.e2e.simulation.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The ways in which a vote begins. */
final class OpeningActs {
    private OpeningActs() {}

    static Deed open(Turn turn, String kind) {
        String itemId = turn.pick(turn.meeting().items).id;
        Reply reply = opening(turn, itemId, kind);
        return opened(
                        turn,
                        reply,
                        (meeting, id) -> begin(turn, meeting, meeting.item(itemId), id, kind))
                .dueIf(model -> isDue(turn, model, itemId, kind));
    }

    static Deed openAmendment(Turn turn) {
        String amendmentId = turn.pick(turn.meeting().amendments()).id;
        return opened(
                turn,
                opening(turn, amendmentId, "AGAIN"),
                (meeting, id) -> {
                    Amendment amendment = meeting.amendment(amendmentId);
                    Rule.EDITS.require(
                            amendment.base.equals(amendment.item.text),
                            "an amendment of an older text is put to the vote",
                            amendment.text);
                    Question question =
                            new Question(
                                    amendment.text.among(Text.SIDES),
                                    Terms.ofAmendment(amendment.item.terms));
                    meeting.open(id, question, excluded(turn, amendment.item)).amendment =
                            amendment;
                });
    }

    static Deed draft(Turn turn) {
        Turn.needs(
                turn.model().meetings.isEmpty()
                        && turn.model().draft == null
                        && turn.who() == Name.OLGA);
        Question question = turn.pick(turn.model().setting.questions());
        Map<String, Object> draft =
                Wire.content(
                        "Question " + turn.club().word(),
                        question,
                        Map.of(
                                "quorum",
                                Wire.quorum("PRESENT_OR_REPRESENTED"),
                                "inviteesEligible",
                                true,
                                "ending",
                                Map.of("chair", true),
                                "visibility",
                                "PUBLIC_LIVE"));
        draft.putAll(
                Map.of(
                        "spaceId",
                        turn.club().spaceId(),
                        "endsAt",
                        Instant.now().plus(Duration.ofHours(2)).toString()));
        Reply reply = turn.api().post("/api/v1/proposals", draft);
        return turn.answered(reply, model -> model.draft = new Item(reply.text("id"), question))
                .dueIf(_ -> true);
    }

    /** Only while no vote is open, since the other steps are about the last one. */
    static Deed publish(Turn turn) {
        Turn.needs(turn.model().openPoll().isEmpty());
        String id = turn.draft().id;
        Reply reply = turn.api().post(Club.votePath(id) + "/publish", Map.of());
        return turn.answered(reply, Model::publishDraft)
                .dueIf(model -> turn.who() == Name.OLGA && model.draft != null);
    }

    private static void begin(Turn turn, Meeting meeting, Item item, String id, String kind) {
        boolean isSecondRound =
                kind.equals("SECOND_ROUND")
                        || (!item.polls.isEmpty() && item.polls.getLast().isSecondRound);
        Rule.ORDER.require(
                !item.hasWaitingAmendment(),
                "an item is opened before its amendments are decided",
                turn.step());
        Rule.ORDER.require(
                !isSecondRound || item.secondRound().isPresent(),
                "a second round is opened without a cause",
                turn.step());
        item.excluded = excluded(turn, item);
        Poll poll =
                meeting.open(
                        id,
                        isSecondRound ? item.secondRound().orElseThrow() : item.question(),
                        item.excluded);
        poll.isSecondRound = isSecondRound;
        poll.item = item;
        poll.question.text().choices().stream()
                .filter(item.withdrawn::contains)
                .forEach(poll.withdrawn::add);
        item.polls.add(poll);
    }

    private static boolean isDue(Turn turn, Model model, String itemId, String kind) {
        Meeting meeting = model.meeting(turn.meeting().id);
        Item item = meeting.item(itemId);
        boolean fitsItem =
                switch (kind) {
                    case "FIRST" -> item.polls.isEmpty();
                    case "AGAIN" -> !item.polls.isEmpty();
                    default ->
                            !item.polls.isEmpty() && item.polls.getLast().secondRound().isPresent();
                };
        return fitsItem
                && turn.who() == Name.OLGA
                && model.members.containsKey(turn.whom())
                && meeting.state == Meeting.State.NOTICED
                && model.openPoll().isEmpty()
                && !item.hasWaitingAmendment()
                && item.text.equals(turn.meeting().item(itemId).text);
    }

    private static Set<Name> excluded(Turn turn, Item item) {
        return turn.whom() == turn.who() ? item.excluded : Set.of(turn.whom());
    }

    private static Reply opening(Turn turn, String subjectId, String kind) {
        Map<String, Object> opening =
                new HashMap<>(
                        Map.of(
                                "subjectId",
                                subjectId,
                                "kind",
                                kind,
                                "textHash",
                                turn.read(subjectId).at("/text/hash")));
        if (turn.whom() != turn.who()) {
            opening.put("excluded", List.of(turn.id(turn.whom())));
        }
        return turn.api().post(turn.meetingPath("/floor/votes"), opening);
    }

    /** Opening the vote that is open changes nothing. */
    private static Deed opened(Turn turn, Reply reply, BiConsumer<Meeting, String> begin) {
        return turn.answeredIn(
                reply,
                meeting -> {
                    JsonNode votes = reply.json().path("votes");
                    String id = votes.path(votes.size() - 1).path("proposalId").asText();
                    if (meeting.polls.stream().noneMatch(poll -> poll.id.equals(id))) {
                        begin.accept(meeting, id);
                    }
                });
    }
}
