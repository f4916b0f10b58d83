package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Desk;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Presence and proxies, by members themselves and at the desk. */
final class DeskActs {
    private DeskActs() {}

    static Deed come(Turn turn) {
        return entered(
                turn,
                turn.api().put(turn.meetingPath("/floor/me/presence"), Map.of()),
                meeting -> meeting.checkIn(turn.who()));
    }

    static Deed go(Turn turn) {
        return entered(
                turn,
                turn.api().delete(turn.meetingPath("/floor/me/presence")),
                meeting -> meeting.desk.present.remove(turn.who()));
    }

    static Deed giveProxy(Turn turn) {
        Reply reply =
                turn.api()
                        .put(
                                turn.meetingPath("/floor/me/proxy"),
                                Map.of("holderId", turn.id(turn.whom())));
        return entered(turn, reply, meeting -> meeting.desk.give(turn.who(), turn.whom()));
    }

    static Deed endOwnProxy(Turn turn) {
        return entered(
                turn,
                turn.api().delete(turn.meetingPath("/floor/me/proxy")),
                meeting -> meeting.desk.endProxy(turn.who()));
    }

    static Deed checkIn(Turn turn) {
        return entered(turn, line(turn, "IN", Map.of()), meeting -> meeting.checkIn(turn.whom()))
                .dueIf(model ->
                        turn.step().act().allowed().contains(turn.who())
                                && model.members
                                        .keySet()
                                        .containsAll(List.of(turn.who(), turn.whom()))
                                && model.meeting(turn.meeting().id).state == Meeting.State.NOTICED);
    }

    static Deed checkOut(Turn turn) {
        return entered(
                turn,
                line(turn, "OUT", Map.of()),
                meeting -> meeting.desk.present.remove(turn.whom()));
    }

    static Deed enterProxy(Turn turn) {
        Name holder = turn.pick(List.of(Name.values()));
        Reply reply = line(turn, "PROXY", Map.of("holderId", turn.id(holder)));
        return entered(
                turn,
                reply,
                meeting -> meeting.desk.enter(turn.whom(), new Desk.Entry(holder, turn.who())));
    }

    static Deed confirmProxy(Turn turn) {
        List<JsonNode> numbers =
                about(turn, desk(turn).path("proxies"))
                        .filter(proxy -> !proxy.path("confirmed").asBoolean())
                        .map(proxy -> proxy.path("number"))
                        .toList();
        Turn.needs(!numbers.isEmpty());
        Reply reply =
                turn.api()
                        .post(turn.meetingPath("/floor/confirmations"), Map.of("numbers", numbers));
        return turn.answeredIn(
                reply,
                meeting ->
                        meeting.desk.change(
                                turn.whom(), () -> meeting.desk.confirm(turn.whom(), turn.who())));
    }

    static Deed endProxy(Turn turn) {
        return entered(
                turn,
                line(turn, "PROXY_ENDED", Map.of()),
                meeting -> meeting.desk.endProxy(turn.whom()));
    }

    /**
     * The votes of the model stay as they are: one officer must not change them, and two do not
     * recount.
     */
    static Deed undo(Turn turn) {
        Turn.needs(!turn.meeting().desk.earlier.getOrDefault(turn.whom(), List.of()).isEmpty());
        boolean isByTwo = turn.step().act() == Act.UNDO_BY_TWO;
        Turn.needs(!isByTwo || (turn.model().openPoll().isEmpty() && turn.who() != Name.OLGA));
        JsonNode last =
                about(turn, desk(turn).path("recent"))
                        .findFirst()
                        .orElseThrow(Turn.Impossible::new);
        Reply asked =
                turn.api()
                        .post(
                                turn.meetingPath("/floor/journal"),
                                Map.of("undoes", last.path("number"), "mayWait", isByTwo));
        List<JsonNode> waiting = asked.json().path("corrections").findValues("number");
        Reply reply = waiting.isEmpty() ? asked : confirmOrDiscard(turn, waiting);
        return turn.answeredIn(
                reply,
                meeting -> {
                    Rule.ORDER.require(
                            !meeting.isOver(), "an entry is undone after the minutes", turn.step());
                    meeting.desk.undo(
                            turn.whom(),
                            about(turn, reply.json().path("proxies")).findAny().isPresent());
                });
    }

    private static Reply confirmOrDiscard(Turn turn, List<JsonNode> numbers) {
        String path = turn.meetingPath("/floor/confirmations");
        Reply reply = turn.club().owner().post(path, Map.of("numbers", numbers));
        if (!reply.succeeded()) {
            turn.club().owner().post(path, Map.of("numbers", numbers, "discard", true)).orFail();
        }
        return reply;
    }

    private static JsonNode desk(Turn turn) {
        return turn.club().owner().get(turn.meetingPath("/floor/desk")).orFail().json();
    }

    private static Stream<JsonNode> about(Turn turn, JsonNode entries) {
        String id = turn.id(turn.whom());
        return entries.valueStream().filter(entry -> entry.path("memberId").asText().equals(id));
    }

    private static Reply line(Turn turn, String kind, Map<String, String> more) {
        Map<String, String> line = new HashMap<>(more);
        line.putAll(Map.of("kind", kind, "memberId", turn.id(turn.whom())));
        return turn.api().post(turn.meetingPath("/floor/journal"), line);
    }

    private static Deed entered(Turn turn, Reply reply, Consumer<Meeting> change) {
        return turn.answeredIn(
                reply,
                meeting -> {
                    Rule.ORDER.require(
                            meeting.state == Meeting.State.NOTICED,
                            "the desk changes after the meeting",
                            turn.step());
                    boolean isOwn =
                            EnumSet.range(Act.COME, Act.END_OWN_PROXY).contains(turn.step().act());
                    meeting.desk.change(
                            isOwn ? turn.who() : turn.whom(), () -> change.accept(meeting));
                });
    }
}
