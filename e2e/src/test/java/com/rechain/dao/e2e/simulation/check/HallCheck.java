package com.rechain.dao.e2e.simulation.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The desk, the projector, and each member's phone. */
record HallCheck(Pages pages, Model model, Meeting meeting) {

    void all(List<Name> readers) {
        desk(pages.get(path("/desk")));
        JsonNode floor = pages.get(path(""));
        Rule.AGREEMENT.requireSame(
                "the floor's state and version",
                Pages.fields(floor, "state", "version"),
                Pages.values(
                        meeting.state, pages.get(Club.meetingPath(meeting.id)).path("version")));
        attendance(floor.path("attendance"));
        model.openPoll().ifPresent(poll -> vote(floor.path("vote"), poll));
        readers.forEach(name -> phone(pages.get(name, path("/me")), name));
    }

    private void desk(JsonNode desk) {
        Rule.AGREEMENT.requireSame(
                "who is in",
                pages.names(desk.path("present")),
                Pages.lines(meeting.desk.present.stream()));
        Rule.AGREEMENT.requireSame(
                "the proxies at the desk",
                Pages.lines(
                        desk.path("proxies"),
                        proxy ->
                                Pages.values(
                                        pages.name(proxy.path("memberId")),
                                        pages.name(proxy.path("holderId")),
                                        proxy.path("confirmed"))),
                Pages.lines(
                        proxies()
                                .map(proxy ->
                                        Pages.values(
                                                proxy.giver(),
                                                proxy.holder(),
                                                proxy.isConfirmed()))));
    }

    private void attendance(JsonNode shown) {
        Map<Name, Integer> register =
                model.register(meeting.items.stream().allMatch(item -> item.terms.oneEach()));
        Map<Name, Integer> there = new EnumMap<>(register);
        there.keySet()
                .removeIf(name ->
                        !meeting.desk.present.contains(meeting.proxies().getOrDefault(name, name)));
        Rule.AGREEMENT.requireSame(
                "the people and weight present, of all, and the quorum",
                Pages.fields(shown, "people", "weight", "members", "totalWeight", "quorumReached"),
                Pages.values(
                        there.size(),
                        sum(there),
                        register.size(),
                        sum(register),
                        3 * there.size() >= register.size()));
    }

    private void vote(JsonNode shown, Poll poll) {
        Rule.AGREEMENT.requireSame(
                "the projector's vote, and how many of how many have voted",
                Pages.fields(shown, "proposalId", "phase", "voted", "of"),
                Pages.values(poll.id, "ACTIVE", poll.counted().size(), poll.present().size()));
        Set<String> excluded = pages.names(shown.path("excluded"));
        excluded.retainAll(Pages.lines(model.members.keySet().stream()));
        Rule.WEIGHT.requireSame(
                "who is excluded",
                excluded,
                Pages.lines(poll.excluded.stream().filter(model.members::containsKey)));
        Rule.AGREEMENT.requireSame(
                "who has not voted in the hall",
                pages.names(pages.get(path("/missing")).path("memberIds")),
                Pages.lines(
                        meeting.desk.present.stream()
                                .filter(name ->
                                        poll.takesBallotOf(name)
                                                && !poll.ballots.containsKey(name))));
    }

    private void phone(JsonNode shown, Name name) {
        Function<JsonNode, String> partner =
                one -> pages.name(one.path("id")) + " " + one.path("confirmed");
        List<Proxy> known =
                proxies()
                        .filter(proxy ->
                                model.register(false)
                                        .keySet()
                                        .containsAll(List.of(proxy.giver(), proxy.holder())))
                        .toList();
        Rule.WEIGHT.requireSame(
                "a member's presence, weight, holder and givers",
                Pages.values(
                        name,
                        Pages.fields(shown, "present", "weight"),
                        Pages.lines(
                                Stream.of(shown.path("proxy"))
                                        .filter(JsonNode::isObject)
                                        .map(partner)),
                        Pages.lines(shown.path("holds"), partner)),
                Pages.values(
                        name,
                        meeting.desk.present.contains(name),
                        model.members.getOrDefault(name, 0),
                        Pages.lines(
                                known.stream()
                                        .filter(proxy -> proxy.giver() == name)
                                        .map(proxy -> proxy.holder() + " " + proxy.isConfirmed())),
                        Pages.lines(
                                known.stream()
                                        .filter(proxy -> proxy.holder() == name)
                                        .map(proxy -> proxy.giver() + " " + proxy.isConfirmed()))));
    }

    private record Proxy(Name giver, Name holder, boolean isConfirmed) {}

    private Stream<Proxy> proxies() {
        return Stream.concat(
                meeting.desk.proxies.entrySet().stream()
                        .map(one -> new Proxy(one.getKey(), one.getValue(), true)),
                meeting.desk.waiting.entrySet().stream()
                        .map(one -> new Proxy(one.getKey(), one.getValue().holder(), false)));
    }

    private static int sum(Map<Name, Integer> weights) {
        return weights.values().stream().mapToInt(weight -> weight).sum();
    }

    private String path(String below) {
        return Club.meetingPath(meeting.id) + "/floor" + below;
    }
}
