package com.rechain.dao.e2e.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A meeting in a hall with two motions. The first is open, and a member without an address is in
 * with the code of a letter.
 */
public record LetterMeeting(
        String id, JsonNode secondItem, String voteId, String memberId, String code) {

    private static final String API = "/api/v1";

    /**
     * Sends the notice of a meeting, and returns the meeting. {@code more} has further fields of
     * its draft.
     */
    public static JsonNode notice(ApiClient admin, String spaceId, Map<String, ?> more) {
        Map<String, Object> draft = new HashMap<>(more);
        draft.putAll(
                Map.of(
                        "spaceId",
                        spaceId,
                        "title",
                        "General meeting",
                        "form",
                        "HALL",
                        "place",
                        "The boathouse",
                        "startsAt",
                        Instant.now().toString(),
                        "items",
                        List.of(Map.of("title", "Accounts"), Map.of("title", "Fees"))));
        String id = admin.post(API + "/meetings", draft).orFail().text("id");
        return admin.post(API + "/meetings/" + id + "/notice", Map.of()).orFail().json();
    }

    /** Begins a meeting that the admin chairs. */
    public static LetterMeeting begin(ApiClient admin, String spaceId, Map<String, ?> more) {
        String space = API + "/spaces/" + spaceId;
        String memberId =
                admin.post(
                                space + "/addressless-members",
                                Map.of("name", "Finn of " + spaceId, "weight", "1"))
                        .orFail()
                        .text("userId");
        JsonNode meeting = notice(admin, spaceId, more);
        String id = meeting.path("id").asText();
        String floor = API + "/meetings/" + id + "/floor";
        Reply codes =
                admin.post(
                                space + "/meetings/" + id + "/letter-codes",
                                Map.of("memberIds", List.of(memberId)))
                        .orFail();
        admin.post(floor + "/journal", Map.of("kind", "IN", "memberId", memberId)).orFail();
        admin.post(
                        floor + "/votes",
                        Map.of(
                                "subjectId",
                                meeting.at("/items/0/id"),
                                "textHash",
                                meeting.at("/items/0/text/hash")))
                .orFail();
        JsonNode vote =
                Waiting.until(
                        () -> admin.get(floor).orFail().json().path("vote"),
                        shown -> shown.path("phase").asText().equals("ACTIVE"));
        return new LetterMeeting(
                id,
                meeting.at("/items/1"),
                vote.path("proposalId").asText(),
                memberId,
                codes.json().at("/items/0/code").asText());
    }

    /** The phone on which the member has typed the code. */
    public ApiClient phone(ApiClient anyone) {
        JsonNode link = anyone.post(API + "/letter-codes", Map.of("code", code)).orFail().json();
        return anyone.as(anyone.post(API + "/meeting-links", link).orFail().text("accessToken"));
    }

    /** The chair closes the first motion. */
    public void close(ApiClient chair) {
        chair.post(API + "/proposals/" + voteId + "/close", Map.of()).orFail();
    }

    /**
     * Waits for the result of the closed motion, finishes the minutes, and waits for the archive.
     */
    public void finish(ApiClient chair) {
        String floor = API + "/meetings/" + id + "/floor";
        Waiting.until(
                () -> chair.get(floor).orFail().json().at("/votes/0/phase").asText(),
                "CLOSED"::equals);
        chair.post(floor + "/finish", Map.of()).orFail();
        Waiting.until(() -> chair.get(floor + "/archive").status(), status -> status == 200);
    }

    /** The member votes for the first motion. */
    public void voteByCode(ApiClient anyone) {
        phone(anyone)
                .put(API + "/proposals/" + voteId + "/ballot", Map.of("choice", Vote.FOR))
                .orFail();
    }
}
