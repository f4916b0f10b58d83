package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** The meetings of {@link FakeProposalService}, and their internal routes. */
public final class FakeMeetings {

    private final Map<UUID, FakeMeeting> meetings = new ConcurrentHashMap<>();
    private final Map<String, List<String>> withAmounts = new ConcurrentHashMap<>();
    private final FakeProposalService service;

    FakeMeetings(FakeProposalService service) {
        this.service = service;
        service.on(
                "GET /internal/v1/meetings/waiting-with-amounts",
                request -> withAmounts.getOrDefault(request.query("spaceId", ""), List.of()));
        service.on("GET /internal/v1/under-way", this::underWay);
        on("GET", "", (meeting, _) -> meeting.json());
        on(
                "GET",
                "/calendar",
                (meeting, _) ->
                        "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nUID:%s\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
                                .formatted(meeting.id()));
        on("POST", "/votes", FakeMeeting::openVote);
        on("POST", "/results", FakeMeeting::recordResult);
        on("POST", "/cancellations", FakeMeeting::cancelVote);
        on("POST", "/resume", FakeMeeting::resume);
        on("POST", "/addenda", FakeMeeting::addAddendum);
        on("POST", "/extend", FakeMeeting::extend);
        on("POST", "/end", (meeting, act) -> meeting.enterState("ENDED", act));
        on("POST", "/finish", (meeting, act) -> meeting.enterState("FINISHED", act));
    }

    /** Forgets a meeting and the publications of its votes. */
    public void delete(FakeMeeting meeting) {
        meetings.remove(meeting.id());
        meeting.json()
                .findValuesAsText("proposalId")
                .forEach(id -> service.unpublish(UUID.fromString(id)));
    }

    /** Adds a meeting without items, noticed a day ago, begun a minute ago. It allows paper. */
    public FakeMeeting notice(
            UUID spaceId, String form, UUID chair, UUID secretary, UUID... tellers) {
        FakeMeeting meeting =
                new FakeMeeting(
                        service,
                        spaceId,
                        form,
                        FakeService.JSON.valueToTree(
                                Map.of(
                                        "chairId",
                                        chair,
                                        "secretaryId",
                                        secretary,
                                        "tellerIds",
                                        List.of(tellers))));
        meetings.put(meeting.id(), meeting);
        return meeting;
    }

    /** Adds a meeting that depends on the decimals of its space. */
    public void waitsWithAmounts(UUID spaceId, String title) {
        withAmounts.put(spaceId.toString(), List.of(title));
    }

    private Object underWay(FakeRequest request) {
        String spaceId = request.query("spaceId", "");
        List<String> ids =
                meetings.values().stream()
                        .map(FakeMeeting::json)
                        .filter(one -> one.path("spaceId").asText().equals(spaceId))
                        .filter(one -> one.path("state").asText().matches("NOTICED|ENDED"))
                        .map(one -> one.path("id").asText())
                        .toList();
        return Map.of("proposalIds", List.of(), "meetingIds", ids);
    }

    private void on(String method, String path, BiFunction<FakeMeeting, JsonNode, Object> route) {
        service.on(
                method + " /internal/v1/meetings/([0-9a-f-]{36})" + path,
                request -> {
                    FakeMeeting meeting = meetings.get(request.id(1));
                    if (meeting == null) {
                        return FakeService.NOT_FOUND;
                    }
                    synchronized (meeting) {
                        Object answer = route.apply(meeting, request.json());
                        return answer instanceof JsonNode json ? json.toString() : answer;
                    }
                });
    }
}
