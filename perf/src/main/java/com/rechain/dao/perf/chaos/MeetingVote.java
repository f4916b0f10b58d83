package com.rechain.dao.perf.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * The vote on the only item of a meeting in a hall. The chair opens it before the fault and closes
 * it afterwards, while the {@link MeetingDesk} goes on working.
 */
record MeetingVote(
        UUID meeting, UUID proposal, List<SignedIn> voters, ApiClient chair, MeetingDesk desk)
        implements ChaosVote {
    private static final Duration OPEN_LIMIT = Duration.ofMinutes(1);

    /** Gives notice of a meeting, lets the first members in, and opens the vote. */
    static MeetingVote open(LoadTestSpace space, List<SignedIn> members, String title) {
        ApiClient chair = space.owner().api();
        SignedIn secretary = members.getFirst();
        JsonNode notice = giveNotice(space, secretary, title);
        UUID meeting = UUID.fromString(notice.required("id").asText());
        MeetingDesk desk = new MeetingDesk(floor(meeting), secretary.api(), chair, members);
        desk.admitEarlyMembers();
        UUID proposal = openVote(chair, floor(meeting), notice.requiredAt("/items/0"));
        return new MeetingVote(meeting, proposal, members, chair, desk);
    }

    private static JsonNode giveNotice(LoadTestSpace space, SignedIn secretary, String title) {
        Map<String, ?> draft =
                Map.ofEntries(
                        Map.entry("spaceId", space.id()),
                        Map.entry("title", title),
                        Map.entry("form", "HALL"),
                        Map.entry("place", "The hall"),
                        Map.entry("startsAt", Instant.now().toString()),
                        Map.entry("officers", Map.of("secretaryId", secretary.id())),
                        Map.entry("items", List.of(Map.of("title", title))));
        ApiClient chair = space.owner().api();
        String id = chair.post("/api/v1/meetings", draft).orFail().text("id");
        return chair.post("/api/v1/meetings/" + id + "/notice", Map.of()).orFail().json();
    }

    private static UUID openVote(ApiClient chair, String floor, JsonNode item) {
        Map<String, ?> request =
                Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash"));
        JsonNode opened = chair.post(floor + "/votes", request).orFail().json();
        if (!Await.until(
                OPEN_LIMIT,
                () -> chair.get(floor).json().at("/vote/phase").asText().equals("ACTIVE"))) {
            throw new IllegalStateException("the vote did not open: " + chair.get(floor).body());
        }
        return UUID.fromString(opened.requiredAt("/vote/proposalId").asText());
    }

    private static String floor(UUID meeting) {
        return "/api/v1/meetings/" + meeting + "/floor";
    }

    @Override
    public String kind() {
        return "meeting";
    }

    @Override
    public Admission admission(SignedIn voter) {
        return desk.admission(voter);
    }

    @Override
    public void accompany(FaultPeriod fault, RequestRecorder requests, SplittableRandom random) {
        desk.admitLateMembers(fault, requests, random);
    }

    @Override
    public void end(RequestRecorder requests) {
        desk.awaitLateMembers();
        requests.require(
                "the chair's close", Instant.now(), () -> chair.post(path() + "/close", Map.of()));
    }

    /** Members learn the results of a meeting from its minutes. */
    @Override
    public boolean announcesResult() {
        return false;
    }

    /** Finishes the minutes, and compares the journal with the answers that the desk got. */
    @Override
    public List<String> finish(ChaosTestbed testbed) {
        List<String> problems = new ArrayList<>();
        Reply finished = chair.post(floor(meeting) + "/finish", Map.of());
        if (!finished.succeeded()) {
            problems.add("the minutes were not finished: " + finished.body());
        }
        problems.addAll(
                JournalLine.mismatches(
                        desk.acknowledged(),
                        JournalLine.storedIn(Sql.on(testbed.primary()), meeting)));
        return problems;
    }

    /** The meeting's archive contains that of the vote, and the journal. */
    @Override
    public List<String> verifierArguments(ChaosTestbed testbed) {
        return List.of(testbed.url("/m/" + meeting));
    }
}
