package com.rechain.dao.e2e.simulation.act;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Setting;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The beginning and the end of a meeting. */
public final class MeetingActs {
    private MeetingActs() {}

    /** Sends the first notice. It excludes Cem from the motion. */
    public static Consumer<Model> notice(Setting setting, Club club) {
        Function<Name, String> id = name -> club.id(name).orElseThrow();
        List<Map<String, Object>> items =
                setting.questions().stream()
                        .map(question -> Wire.content("Item " + club.word(), question, Map.of()))
                        .toList();
        items.get(1).put("excluded", List.of(id.apply(Name.CEM)));
        Map<String, Object> draft =
                new HashMap<>(
                        Map.of(
                                "title",
                                "General meeting",
                                "form",
                                "HYBRID",
                                "place",
                                "The boathouse",
                                "joining",
                                "By telephone",
                                "items",
                                items));
        draft.put("spaceId", club.spaceId());
        draft.put("startsAt", Instant.now().toString());
        draft.put("proxyLimit", setting.proxyLimit());
        draft.put("quorum", Wire.quorum("PRESENT"));
        draft.put(
                "officers",
                Map.of(
                        "chairId",
                        id.apply(Name.OLGA),
                        "secretaryId",
                        id.apply(Name.SAM),
                        "tellerIds",
                        List.of(id.apply(Name.TESS))));
        JsonNode sent =
                send(club, club.owner().post("/api/v1/meetings", draft).orFail()).orFail().json();
        return model -> {
            Meeting meeting = new Meeting(sent.path("id").asText(), model);
            setting.questions()
                    .forEach(question ->
                            meeting.items.add(
                                    new Item(
                                            nextItem(sent, meeting).path("id").asText(),
                                            question)));
            meeting.items.get(1).excluded = Set.of(Name.CEM);
            model.meetings.add(meeting);
        };
    }

    static Deed end(Turn turn) {
        return moved(
                turn,
                turn.api().post(turn.meetingPath("/floor/end"), Map.of()),
                Meeting.State.ENDED);
    }

    static Deed resume(Turn turn) {
        return moved(
                turn, turn.api().delete(turn.meetingPath("/floor/end")), Meeting.State.NOTICED);
    }

    static Deed finish(Turn turn) {
        return moved(
                turn,
                turn.api().post(turn.meetingPath("/floor/finish"), Map.of()),
                Meeting.State.FINISHED);
    }

    static Deed callOff(Turn turn) {
        Reply reply =
                turn.api()
                        .post(
                                turn.meetingPath("/cancel"),
                                Map.of("reason", "The hall is flooded."));
        return turn.answeredIn(
                reply,
                meeting -> {
                    Rule.ORDER.require(
                            meeting.state != Meeting.State.FINISHED,
                            "finished minutes are called off",
                            turn.step());
                    meeting.state = Meeting.State.CANCELED;
                });
    }

    /** Only of a meeting that is over, since the other steps are about the last one. */
    static Deed copy(Turn turn) {
        Turn.needs(turn.meeting().isOver());
        boolean isSecond = turn.step().number() % 3 == 2;
        boolean keepsProxies = turn.step().number() % 3 > 0;
        Reply draft =
                turn.api()
                        .post(
                                turn.meetingPath("/copies"),
                                Map.of(
                                        "kind",
                                        isSecond ? "SECOND_MEETING" : "COPY",
                                        "proxies",
                                        keepsProxies));
        Reply sent = draft.succeeded() ? send(turn.club(), draft) : draft;
        return turn.answered(
                sent,
                model -> {
                    Meeting source = model.meeting(turn.meeting().id);
                    Meeting copy = new Meeting(sent.text("id"), model);
                    source.items.stream()
                            .filter(item -> !isSecond || !item.isDecided())
                            .forEach(item -> {
                                JsonNode shown = nextItem(sent.json(), copy);
                                copy.items.add(
                                        item.copy(
                                                shown.path("id").asText(),
                                                Wire.text(shown.path("text")).choices()));
                            });
                    if (keepsProxies) {
                        source.proxies()
                                .forEach((giver, holder) ->
                                        copy.desk.change(
                                                giver, () -> copy.desk.give(giver, holder)));
                    }
                    model.meetings.add(copy);
                });
    }

    static Deed rehearse(Turn turn) {
        Reply copy = turn.api().post(turn.meetingPath("/copies"), Map.of("kind", "REHEARSAL"));
        if (!copy.succeeded()) {
            return turn.answered(copy, _ -> {});
        }
        ApiClient chair = turn.club().owner();
        String floor = Club.meetingPath(copy.text("id")) + "/floor";
        JsonNode item = turn.pick(copy.json().path("items").valueStream().toList());
        chair.post(floor + "/journal", Map.of("kind", "IN", "memberId", turn.id(Name.OLGA)));
        Reply opened =
                chair.post(
                        floor + "/votes",
                        Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash")));
        if (opened.succeeded()) {
            chair.put(
                    Club.votePath(opened.json().at("/vote/proposalId").asText()) + "/withdrawals/1",
                    Map.of());
        }
        return turn.answered(opened, _ -> {}).dueIf(_ -> true);
    }

    private static Reply send(Club club, Reply draft) {
        return club.owner().post(Club.meetingPath(draft.text("id")) + "/notice", Map.of());
    }

    private static JsonNode nextItem(JsonNode sent, Meeting meeting) {
        return sent.path("items").path(meeting.items.size());
    }

    /** Finished minutes stay finished. */
    private static Deed moved(Turn turn, Reply reply, Meeting.State next) {
        return turn.answeredIn(
                        reply,
                        meeting -> {
                            Rule.ORDER.require(
                                    !meeting.isOver()
                                            || (meeting.state == Meeting.State.FINISHED
                                                    && next != Meeting.State.NOTICED),
                                    "a meeting goes on that is over",
                                    turn.step());
                            meeting.state = meeting.isOver() ? meeting.state : next;
                        })
                .dueIf(model ->
                        turn.who() == Name.OLGA
                                && model.openPoll().isEmpty()
                                && !model.meeting(turn.meeting().id).isOver());
    }
}
