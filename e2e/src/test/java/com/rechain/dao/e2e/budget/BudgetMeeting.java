package com.rechain.dao.e2e.budget;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.test.event.EventStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Sends every request of meetings: in a hybrid meeting with 49 items, and in a postal one with two.
 */
final class BudgetMeeting {
    private static final String MEETING = "/meetings/{id}";
    private static final String FLOOR = MEETING + "/floor";
    private static final String SHEET = FLOOR + "/sheets/{proposalId}";
    private static final String IN_SPACE = "/spaces/{idOrSlug}/meetings/{meetingId}";
    private static final String ADDRESSLESS = "/spaces/{idOrSlug}/addressless-members";

    private final MeetingRequests requests;
    private final Community club;
    private final ApiClient chair;
    private final SignedIn teller;
    private final List<String> addressless = new ArrayList<>();

    BudgetMeeting(MeetingRequests requests, Community club) {
        this.requests = requests;
        this.club = club;
        chair = club.owner().api();
        teller = club.members().getFirst();
        requests.use("idOrSlug", club.spaceId().toString());
    }

    void holdInAHall() {
        addMembers();
        JsonNode items = sendTheNotice();
        useLetters();
        changeTheAgenda(items.get(2));
        giveProxies();
        checkIn();
        vote(items.get(0));
        countPaper();
        enterAfterwards(items.get(1));
        cancel(items.get(3));
        finish();
        audit();
        post(FLOOR + "/addenda", Map.of("text", "It snowed."));
    }

    void holdByPost() {
        requests.use(
                "meetingId",
                chair.post(requests.path("/meetings"), draft("POSTAL", 2)).orFail().text("id"));
        post(MEETING + "/notice, postal", Map.of());
        List<String> votes =
                await(
                                FLOOR,
                                floor ->
                                        floor.path("votes")
                                                .findValuesAsText("phase")
                                                .equals(List.of("ACTIVE", "ACTIVE")))
                        .path("votes")
                        .findValuesAsText("proposalId");
        votes.forEach(id -> requests.use("proposalId", id));
        List<?> choices =
                votes.stream().map(id -> Map.of("proposalId", id, "choice", Vote.FOR)).toList();
        for (SignedIn member : club.members()) {
            requests.use("memberId", member.id().toString());
            requests.send(
                    chair, "PUT " + FLOOR + "/letters/{memberId}", Map.of("choices", choices));
        }
        requests.read(chair, FLOOR + "/letters/{memberId}");
        post(FLOOR + "/extension", Map.of("endsAt", inDays(9)));
        // Streams come last, because their feeds go on reading.
        watch();
        post(MEETING + "/cancel, postal", Map.of("reason", "All requests are counted."));
    }

    private void addMembers() {
        for (int i = 0; i < 23; i++) {
            addressless.add(
                    post(ADDRESSLESS, Map.of("name", "Finn " + i, "weight", "1"))
                            .path("userId")
                            .asText());
            requests.use("userId", addressless.getLast());
        }
        for (int i = 0; i < 3; i++) {
            requests.use("userId", addressless.removeLast());
            requests.read(chair, ADDRESSLESS + "/{userId}");
            requests.send(chair, "PUT " + ADDRESSLESS + "/{userId}", Map.of("name", "Eva " + i));
            requests.send(
                    chair,
                    "PUT " + ADDRESSLESS + "/{userId}/address",
                    Map.of("email", Community.freshHandle() + "@example.org"));
            requests.send(chair, "DELETE " + ADDRESSLESS + "/{userId}", null);
        }
    }

    private JsonNode sendTheNotice() {
        Map<String, Object> draft = draft("HYBRID", 49);
        requests.use("meetingId", post("/meetings", draft).path("id").asText());
        requests.send(chair, "DELETE " + MEETING, null);
        requests.use("meetingId", post("/meetings", draft).path("id").asText());
        requests.send(chair, "PUT " + MEETING, draft);
        post(MEETING + "/notice", Map.of());
        post(MEETING + "/copies", Map.of());
        JsonNode items = post(MEETING + "/corrections", Map.of("meeting", draft)).path("items");
        await(
                MEETING + "/notice-delivery",
                mails -> mails.path("complete").asBoolean() && mails.path("waiting").asInt() == 0);
        requests.read(teller.api(), "/meetings?spaceId={idOrSlug}");
        for (String below : List.of("", "/calendar", "/notice-delivery")) {
            requests.read(teller.api(), MEETING + below);
        }
        return items;
    }

    private void useLetters() {
        ApiClient phone = Platform.anyone();
        requests.read(chair, IN_SPACE + "/register");
        JsonNode letters = post(IN_SPACE + "/letter-codes", Map.of("memberIds", addressless));
        requests.read(chair, IN_SPACE + "/letter-codes");
        for (String code : letters.findValuesAsText("code").subList(0, 3)) {
            JsonNode link = requests.send(phone, "POST /letter-codes", Map.of("code", code));
            requests.send(phone, "POST /meeting-links, first use", link);
            requests.send(phone, "POST /meeting-links", link);
        }
        for (int i = 0; i < 3; i++) {
            String handle = Community.freshHandle();
            SignedIn.register(phone, handle, Community.PASSWORD);
            Reply invitation =
                    chair.post(
                            requests.path("/spaces/{idOrSlug}/invitations"),
                            Map.of("handle", handle));
            post(IN_SPACE + "/admissions", Map.of("invitationId", invitation.text("id")));
        }
    }

    private void changeTheAgenda(JsonNode item) {
        String amendment = MEETING + "/amendments/{amendmentId}";
        JsonNode base = item.at("/text/hash");
        JsonNode moved =
                post(
                        MEETING + "/amendments",
                        Map.of("itemId", item.path("id"), "baseHash", base, "body", "Fifty."));
        requests.use("amendmentId", moved.at("/items/2/amendments/0/id").asText());
        JsonNode reworded =
                requests.send(
                        chair, "PUT " + amendment, Map.of("baseHash", base, "body", "Forty."));
        JsonNode hash = reworded.at("/items/2/amendments/0/text/hash");
        post(amendment + "/decision", Map.of("decision", "ADMIT", "textHash", hash));
        requests.send(chair, "DELETE " + amendment, null);
        post(MEETING + "/items", Map.of("title", "A new boat"));
        requests.send(chair, "PUT " + MEETING + "/officers", officers(2));
        requests.send(chair, "PATCH " + MEETING + "/notes", Map.of("notes", "It rained."));
    }

    private void giveProxies() {
        for (SignedIn giver : club.members().subList(1, club.members().size())) {
            requests.send(giver.api(), "PUT " + FLOOR + "/me/presence", Map.of());
            requests.send(giver.api(), "DELETE " + FLOOR + "/me/presence", null);
            requests.send(
                    giver.api(), "PUT " + FLOOR + "/me/proxy", Map.of("holderId", teller.id()));
            requests.send(giver.api(), "DELETE " + FLOOR + "/me/proxy", null);
            JsonNode desk =
                    post(
                            FLOOR + "/journal",
                            Map.of(
                                    "kind",
                                    "PROXY",
                                    "memberId",
                                    giver.id(),
                                    "holderId",
                                    teller.id()));
            requests.send(
                    teller.api(),
                    "POST " + FLOOR + "/confirmations",
                    Map.of("numbers", List.of(desk.path("journal"))));
        }
    }

    private void checkIn() {
        post(FLOOR + "/journal", Map.of("kind", "IN", "memberId", teller.id()));
        addressless.forEach(id -> post(FLOOR + "/journal", Map.of("kind", "IN", "memberId", id)));
        for (String below : List.of("/me", "/desk", "/journal")) {
            requests.read(teller.api(), FLOOR + below);
        }
    }

    private void vote(JsonNode item) {
        requests.send(chair, "PUT " + FLOOR + "/item", Map.of("subjectId", item.path("id")));
        open("", Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash")));
        await(FLOOR, floor -> floor.at("/vote/phase").asText().equals("ACTIVE"));
        requests.read(chair, FLOOR);
        requests.read(chair, FLOOR + "/missing");
        requests.send(
                teller.api(),
                "PUT /proposals/{id}/ballot, with proxies",
                Map.of("choice", Vote.FOR));
        post("/proposals/{id}/close", Map.of("seconds", 600));
        post("/proposals/{id}/extension", Map.of());
        post("/proposals/{id}/close", Map.of("paper", true));
    }

    private void countPaper() {
        List<?> rows =
                addressless.stream()
                        .map(id -> Map.of("voterId", id, "choice", Vote.AGAINST))
                        .toList();
        await(SHEET, sheet -> sheet.path("awaited").asBoolean());
        requests.send(teller.api(), "PUT " + SHEET, Map.of("version", 0, "rows", rows));
        requests.read(teller.api(), SHEET);
        requests.send(teller.api(), "POST " + SHEET + "/handover", Map.of("version", 1));
        post(SHEET + "/confirmation", Map.of("version", 1));
    }

    private void enterAfterwards(JsonNode item) {
        JsonNode now =
                await(FLOOR, floor -> floor.at("/vote/outcome").isTextual()).path("serverTime");
        open(
                ", afterwards",
                Map.of(
                        "subjectId",
                        item.path("id"),
                        "textHash",
                        item.at("/text/hash"),
                        "heldAt",
                        now));
        await(SHEET, sheet -> sheet.path("awaited").asBoolean());
        post(SHEET + "/waiver", Map.of());
        await(FLOOR, floor -> floor.at("/vote/outcome").isTextual());
    }

    private void cancel(JsonNode item) {
        open("", Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash")));
        post(FLOOR + "/votes/{proposalId}/cancel", Map.of("reason", "A mistake"));
    }

    private void finish() {
        requests.read(chair, FLOOR + "/record");
        post(FLOOR + "/end", Map.of());
        requests.send(chair, "DELETE " + FLOOR + "/end", null);
        post(FLOOR + "/finish", Map.of());
        Waiting.until(() -> chair.get(requests.path(FLOOR + "/archive")), Reply::succeeded);
        requests.read(chair, FLOOR + "/archive");
        requests.read(chair, FLOOR + "/minutes");
    }

    private void audit() {
        String meetingId = chair.get(requests.path(MEETING)).orFail().text("id");
        String link =
                chair.post(
                                requests.path("/spaces/{idOrSlug}/auditor-links"),
                                Map.of("meetingId", meetingId))
                        .orFail()
                        .text("path");
        ApiClient auditor =
                ApiClient.of(Platform.url())
                        .with("Auditor-Link", link.substring(link.indexOf('#') + 1));
        for (String part : List.of("/archive", "/minutes", "/notice-delivery")) {
            requests.read(auditor, "/auditor-link" + MEETING + part);
        }
    }

    private void watch() {
        URI address = Platform.url().resolve(requests.path(FLOOR + "/stream"));
        for (int i = 0; i < 6; i++) {
            requests.record(
                    "GET " + FLOOR + "/stream" + (i == 0 ? ", first phone" : ""),
                    () -> {
                        try (EventStream phone =
                                EventStream.open(
                                        address,
                                        "Authorization",
                                        "Bearer " + teller.accessToken())) {
                            return phone.next();
                        }
                    });
        }
    }

    private void open(String variant, Object body) {
        requests.use(
                "proposalId",
                post(FLOOR + "/votes" + variant, body).at("/vote/proposalId").asText());
    }

    private JsonNode post(String name, Object body) {
        return requests.send(chair, "POST " + name, body);
    }

    private JsonNode await(String template, Predicate<JsonNode> wanted) {
        return Waiting.until(() -> chair.get(requests.path(template)).orFail().json(), wanted);
    }

    private Map<String, Object> draft(String form, int items) {
        return Map.of(
                "spaceId",
                club.spaceId(),
                "title",
                "General meeting",
                "form",
                form,
                "place",
                "The boathouse",
                "joining",
                "By phone",
                "startsAt",
                inDays(0),
                "endsAt",
                inDays(7),
                "paper",
                true,
                "officers",
                officers(1),
                "items",
                IntStream.range(0, items).mapToObj(i -> Map.of("title", "Motion " + i)).toList());
    }

    private Map<String, ?> officers(int tellers) {
        UUID owner = club.owner().id();
        List<UUID> ids = club.members().stream().limit(tellers).map(SignedIn::id).toList();
        return Map.of("chairId", owner, "secretaryId", owner, "tellerIds", ids);
    }

    private static String inDays(int days) {
        return Instant.now().plus(Duration.ofDays(days)).toString();
    }
}
