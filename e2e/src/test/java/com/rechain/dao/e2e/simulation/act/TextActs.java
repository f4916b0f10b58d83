package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Amendment;
import com.rechain.dao.e2e.simulation.model.Breach;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Text;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Amendments and edits. An edit adds a word to the text that its writer has read. */
final class TextActs {
    private TextActs() {}

    /** In an election, it also adds a candidate. */
    static Deed amend(Turn turn) {
        Item item = turn.pick(turn.meeting().items);
        JsonNode read = turn.read(item.id).path("text");
        String word = turn.club().word();
        Text base = Wire.text(read);
        Text text =
                base.plus(word)
                        .among(
                                item.terms.isElection()
                                        ? Stream.concat(Stream.of(word), base.choices().stream())
                                                .toList()
                                        : base.choices());
        Reply reply =
                turn.api()
                        .post(
                                turn.meetingPath("/amendments"),
                                Map.of(
                                        "itemId",
                                        item.id,
                                        "baseHash",
                                        read.path("hash"),
                                        "body",
                                        text.body(),
                                        "choices",
                                        text.choices()));
        return turn.answeredIn(
                reply,
                meeting -> {
                    Item amended = meeting.item(item.id);
                    requireSeen(turn, base, amended.text);
                    Rule.ORDER.require(
                            amended.lastWord().isEmpty(),
                            "an amendment is proposed after the vote",
                            turn.step());
                    JsonNode all = Wire.subject(reply.json(), item.id).path("amendments");
                    amended.amendments.add(
                            new Amendment(
                                    all.path(all.size() - 1).path("id").asText(), amended, text));
                });
    }

    static Deed decide(Turn turn) {
        String id = turn.pick(turn.meeting().amendments()).id;
        JsonNode read = turn.read(id).path("text");
        Act decision = turn.step().act();
        Reply reply =
                turn.api()
                        .post(
                                turn.meetingPath("/amendments/" + id + "/decision"),
                                Map.of(
                                        "decision",
                                        decision,
                                        "textHash",
                                        read.path("hash"),
                                        "reason",
                                        "It is off the subject."));
        return turn.answeredIn(
                reply,
                meeting -> {
                    Amendment amendment = meeting.amendment(id);
                    requireSeen(turn, Wire.text(read), amendment.text);
                    if (decision == Act.ADOPT && amendment.waits) {
                        amendment.item.amendTo(amendment);
                    }
                    amendment.waits &= decision == Act.ADMIT;
                });
    }

    static Deed reword(Turn turn) {
        Amendment known = Turn.pick(turn.meeting().amendments(), turn.step().number() / 2);
        JsonNode page = turn.page(turn.meetingPath("")).json();
        JsonNode base = Wire.subject(page, known.item.id).path("text");
        JsonNode read = Wire.subject(page, known.id).path("text");
        Turn.needs(read.isObject());
        Text text = Wire.text(read).plus(turn.club().word());
        Reply reply =
                turn.api()
                        .put(
                                turn.meetingPath("/amendments/" + known.id),
                                Map.of(
                                        "baseHash",
                                        base.path("hash"),
                                        "replacesHash",
                                        read.path("hash"),
                                        "body",
                                        text.body(),
                                        "choices",
                                        text.choices()));
        return turn.answeredIn(
                reply,
                meeting -> {
                    Amendment amendment = meeting.amendment(known.id);
                    requireSeen(turn, Wire.text(read), amendment.text);
                    requireSeen(turn, Wire.text(base), amendment.item.text);
                    amendment.base = amendment.item.text;
                    amendment.text = text;
                });
    }

    /**
     * The app names the text that it replaces. A program may send the meeting's version instead.
     */
    static Deed writeNotes(Turn turn) {
        Reply page = turn.page(turn.meetingPath(""));
        String read = page.text("notes");
        String notes = (read + " " + turn.club().word()).strip();
        Reply reply =
                turn.step().number() % 4 < 2
                        ? turn.api()
                                .patch(
                                        turn.meetingPath("/notes"),
                                        Map.of("notes", notes, "replaces", Map.of("notes", read)))
                        : ifMatch(turn, page)
                                .patch(turn.meetingPath("/notes"), Map.of("notes", notes));
        return turn.answeredIn(
                reply,
                meeting -> {
                    requireSeen(turn, read, meeting.notes);
                    Rule.ORDER.require(
                            !meeting.isOver(), "the notes change after the minutes", turn.step());
                    meeting.notes = notes;
                });
    }

    static Deed correct(Turn turn) {
        Reply page = turn.page(turn.meetingPath(""));
        JsonNode read = page.json();
        String itemId = Turn.pick(turn.meeting().items, turn.step().number() / 2).id;
        Text text = Wire.text(Wire.subject(read, itemId).path("text")).plus(turn.club().word());
        ObjectNode notice = Wire.notice(read, itemId, text.body());
        boolean postpones = turn.step().act() == Act.POSTPONE;
        if (postpones) {
            notice.put(
                    "startsAt",
                    Instant.parse(notice.path("startsAt").asText()).plusSeconds(60).toString());
        }
        Reply reply =
                ifMatch(turn, page)
                        .post(
                                turn.meetingPath("/corrections"),
                                Map.of("meeting", notice, "reason", "A word was missing."));
        return turn.answeredIn(
                reply,
                meeting -> {
                    meeting.items.forEach(item ->
                            requireSeen(
                                    turn,
                                    Wire.text(Wire.subject(read, item.id).path("text")),
                                    item.text));
                    Rule.ORDER.require(
                            meeting.polls.stream().allMatch(Poll::countsForNothing),
                            "the notice changes after a vote",
                            turn.step());
                    meeting.item(itemId).text = text;
                    if (postpones) {
                        meeting.desk.sendHome();
                    }
                });
    }

    static Deed editDraft(Turn turn) {
        String path = Club.votePath(turn.draft().id);
        Reply page = turn.page(path);
        Text read = Wire.text(page.json());
        Text text = read.plus(turn.club().word());
        return turn.answered(
                ifMatch(turn, page).patch(path, Map.of("body", text.body())),
                model -> {
                    Item draft =
                            Optional.ofNullable(model.draft)
                                    .orElseThrow(() ->
                                            new Breach(
                                                    Rule.ORDER,
                                                    "a published text is edited",
                                                    text.body()));
                    requireSeen(turn, read, draft.text);
                    draft.text = text;
                });
    }

    private static ApiClient ifMatch(Turn turn, Reply page) {
        return turn.api().with("If-Match", page.header("ETag"));
    }

    private static void requireSeen(Turn turn, Object read, Object stored) {
        Rule.EDITS.require(
                read.equals(stored),
                turn.step().act() + " is accepted for an older text",
                "it had read " + read + ", and the text was " + stored);
    }
}
