package com.rechain.dao.devstack.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the start of the demo's meeting, resuming an interrupted attempt. */
final class DemoMeeting {

    private static final String MEETINGS = "/api/v1/meetings";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** How long the last vote stays open for users who try the demo. */
    private static final Duration KEPT_OPEN = Duration.ofDays(30);

    private static final List<Integer> CHOICES = List.of(1, 1, 1, 2, 1, 3, 1);

    private final MeetingScript script;
    private final DemoCommunity community;
    private final String path;

    private DemoMeeting(MeetingScript script, DemoCommunity community, String id) {
        this.script = script;
        this.community = community;
        path = MEETINGS + "/" + id;
    }

    /** Users in {@code reservedHandles} skip the open vote, so demo visitors can vote as them. */
    static void hold(
            MeetingScript script,
            DemoCommunity community,
            List<String> reservedHandles,
            Instant now) {
        ApiClient chair = community.member(script.chair()).api();
        JsonNode known =
                chair.get(MEETINGS + "?spaceId=" + community.id())
                        .orFail()
                        .json()
                        .at("/items/0/id");
        String id =
                known.isTextual()
                        ? known.asText()
                        : chair.post(MEETINGS, draft(script, community, now)).orFail().text("id");
        new DemoMeeting(script, community, id).begin(reservedHandles, now);
    }

    private static Map<String, Object> draft(
            MeetingScript script, DemoCommunity community, Instant now) {
        Map<String, Object> draft = new HashMap<>(script.plan());
        draft.put("spaceId", community.id());
        draft.put("startsAt", now.truncatedTo(ChronoUnit.MINUTES).toString());
        draft.put(
                "officers",
                Map.of(
                        "secretaryId",
                        community.member(script.secretary()).id(),
                        "tellerIds",
                        script.tellers().stream()
                                .map(teller -> community.member(teller).id())
                                .toList()));
        return draft;
    }

    private void begin(List<String> reservedHandles, Instant now) {
        chair().post(path + "/notice", Map.of()).orFailUnlessConflict();
        List<JsonNode> motions =
                chair().get(path)
                        .orFail()
                        .json()
                        .path("items")
                        .valueStream()
                        .filter(item -> item.hasNonNull("voting"))
                        .toList();
        if (motions.get(2).path("amendments").isEmpty()) {
            amend(motions.get(2));
        }
        if (motions.getFirst().path("votes").isEmpty()) {
            checkIn();
        }
        if (motions.get(1).path("votes").isEmpty()) {
            decide(motions.getFirst());
        }
        String open =
                vote(
                        motions.get(1),
                        script.present().stream()
                                .filter(handle -> !reservedHandles.contains(handle))
                                .skip(2)
                                .toList());
        chair().post(open + "/extension", Map.of("endsAt", now.plus(KEPT_OPEN).toString()))
                .orFailUnlessConflict();
    }

    private void amend(JsonNode item) {
        as(script.amendment().by())
                .post(
                        path + "/amendments",
                        Map.of(
                                "itemId",
                                item.path("id"),
                                "baseHash",
                                item.at("/text/hash"),
                                "body",
                                script.amendment().body()))
                .orFail();
    }

    private void checkIn() {
        script.proxies()
                .forEach((giver, holder) ->
                        as(giver)
                                .put(
                                        path + "/floor/me/proxy",
                                        Map.of("holderId", community.member(holder).id()))
                                .orFail());
        for (String handle : script.present()) {
            as(script.secretary())
                    .post(
                            path + "/floor/journal",
                            Map.of("kind", "IN", "memberId", community.member(handle).id()))
                    .orFail();
        }
    }

    private void decide(JsonNode item) {
        String proposal = vote(item, script.present());
        chair().post(proposal + "/close", Map.of()).orFailUnlessConflict();
        Await.until(TIMEOUT, () -> chair().get(proposal + "/result").succeeded());
    }

    /**
     * Opens the item's vote unless it has one, casts ballots, and returns the path of its proposal.
     */
    private String vote(JsonNode item, List<String> voters) {
        JsonNode vote = item.path("votes").isEmpty() ? openVote(item) : item.at("/votes/0");
        String proposal = "/api/v1/proposals/" + vote.path("proposalId").asText();
        Await.until(TIMEOUT, () -> !votePhase().equals("PENDING"));
        Parallel.map(voters, voter -> cast(proposal, voter, voters.indexOf(voter)));
        return proposal;
    }

    private JsonNode openVote(JsonNode item) {
        var request = Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash"));
        return chair().post(path + "/floor/votes", request).orFail().json().path("vote");
    }

    private String votePhase() {
        return chair().get(path + "/floor").orFail().json().at("/vote/phase").asText();
    }

    private Reply cast(String proposal, String voter, int position) {
        int choice = CHOICES.get(position % CHOICES.size());
        return as(voter).put(proposal + "/ballot", Map.of("choice", choice)).orFailUnlessConflict();
    }

    private ApiClient chair() {
        return as(script.chair());
    }

    private ApiClient as(String handle) {
        return community.member(handle).api();
    }
}
