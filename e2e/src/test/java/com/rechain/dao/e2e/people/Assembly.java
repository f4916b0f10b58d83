package com.rechain.dao.e2e.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A general meeting of a community, whose owner is the chair. */
public record Assembly(Community community, UUID id) {

    /**
     * Plans a meeting in a hall, with paper and two proxies for each holder, and sends its notice.
     */
    public static Assembly noticed(
            Community community, List<UUID> tellers, List<Map<String, ?>> items) {
        SignedIn chair = community.owner();
        Reply draft =
                chair.api()
                        .post(
                                "/api/v1/meetings",
                                Map.of(
                                        "spaceId",
                                        community.spaceId(),
                                        "title",
                                        "General meeting",
                                        "form",
                                        "HALL",
                                        "place",
                                        "The boathouse",
                                        "startsAt",
                                        Instant.now().toString(),
                                        "proxyLimit",
                                        2,
                                        "paper",
                                        true,
                                        "quorum",
                                        atLeast("PRESENT", 1, 2),
                                        "officers",
                                        Map.of(
                                                "chairId",
                                                chair.id(),
                                                "secretaryId",
                                                chair.id(),
                                                "tellerIds",
                                                tellers),
                                        "items",
                                        items))
                        .orFail();
        Assembly meeting = new Assembly(community, UUID.fromString(draft.text("id")));
        meeting.act("/notice", Map.of());
        return meeting;
    }

    /** A quorum or a majority. */
    public static Map<String, String> atLeast(String base, int numerator, int denominator) {
        return Map.of(
                "base",
                base,
                "comparison",
                "GE",
                "numerator",
                "" + numerator,
                "denominator",
                "" + denominator);
    }

    public String path(String below) {
        return "/api/v1/meetings/" + id + below;
    }

    public ApiClient chair() {
        return community.owner().api();
    }

    /** A request of the chair that must succeed. */
    public JsonNode act(String below, Object body) {
        return chair().post(path(below), body).orFail().json();
    }

    /** An item as it is now, counted from 0. */
    public JsonNode item(int index) {
        return chair().get(path("")).orFail().json().path("items").path(index);
    }

    /** Checks members IN or OUT. */
    public void enter(String kind, SignedIn... members) {
        Stream.of(members)
                .forEach(member ->
                        act("/floor/journal", Map.of("kind", kind, "memberId", member.id())));
    }

    public Reply giveProxy(SignedIn giver, SignedIn holder) {
        return giver.api().put(path("/floor/me/proxy"), Map.of("holderId", holder.id()));
    }

    /**
     * @param subject an item or an amendment
     */
    public Reply tryToOpen(JsonNode subject, UUID... excluded) {
        return chair().post(
                        path("/floor/votes"),
                        Map.of(
                                "subjectId",
                                subject.path("id"),
                                "textHash",
                                subject.at("/text/hash"),
                                "excluded",
                                List.of(excluded)));
    }

    public Vote open(JsonNode subject, UUID... excluded) {
        return new Vote(
                community,
                UUID.fromString(
                        tryToOpen(subject, excluded)
                                .orFail()
                                .json()
                                .at("/vote/proposalId")
                                .asText()));
    }

    public void close(Vote vote, boolean paperFollows) {
        chair().post(vote.path() + "/close", Map.of("paper", paperFollows)).orFail();
    }

    public String sheet(Vote vote) {
        return path("/floor/sheets/" + vote.proposalId());
    }

    /** The sheet, once the vote waits for it. */
    public JsonNode awaitSheet(Vote vote) {
        return Waiting.until(
                () -> chair().get(sheet(vote)).orFail().json(),
                sheet -> sheet.path("awaited").asBoolean());
    }
}
