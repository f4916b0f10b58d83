package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.util.List;
import java.util.Map;

/**
 * Continues a meeting that ran during the backup, up to its verified archive.
 *
 * <p>The first item is decided, the second is open, and the third is amended. On the second, Tomas
 * has voted For with a weight of 1 and a proxy of 3, and Lucia Against with 2. Grace, with 5, is
 * checked in and has not voted.
 */
record RunningMeeting(RestoredPlatform platform, Row meeting) {

    static List<RunningMeeting> all(RestoredPlatform platform) {
        return platform.backup().rows("proposals.meeting", "state", "NOTICED").stream()
                .map(row -> new RunningMeeting(platform, row))
                .toList();
    }

    static KeptFiles kept(RestoredPlatform platform, String meetingId) {
        return new KeptFiles(platform, "meetings/running/" + meetingId);
    }

    void finish() {
        decideOpenItem();
        decideLastItem();
        chair().post(path("/floor/finish"), Map.of()).orFail();
        LogChecks.verifyMeeting(platform, meeting.text("id"));
    }

    /** A vote in a meeting lasts at most 366 days. After its end, it counts the stored ballots. */
    private void decideOpenItem() {
        String vote = meeting.json("document").requiredAt("/items/1/votes/0/proposalId").asText();
        Row box = platform.backup().row("voting.box", "proposal_id", vote);
        assertThat(box.text("state")).isEqualTo("OPEN");
        if (box.hasPassed("ends_at")) {
            assertResult(1, "4", "2", "0");
        } else {
            cast(vote, "grace", Vote.FOR);
            close(vote);
            assertResult(1, "9", "2", "0");
        }
        LogChecks.verify(platform, box, kept(platform, meeting.text("id")).receiptOptions());
    }

    /** The check-ins and the proxy from before the backup count in a new vote. */
    private void decideLastItem() {
        JsonNode item = meeting.json("document").requiredAt("/items/2");
        Map<String, JsonNode> opening =
                Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash"));
        JsonNode floor = chair().post(path("/floor/votes"), opening).orFail().json();
        String vote = floor.at("/vote/proposalId").asText();
        Waiting.until(
                () -> chair().get(path("/floor")).json().at("/vote/phase").asText(),
                "ACTIVE"::equals);
        cast(vote, "grace", Vote.FOR);
        cast(vote, "tomas", Vote.AGAINST);
        close(vote);
        assertResult(2, "5", "4", "0");
    }

    private void assertResult(int item, String... scores) {
        JsonNode vote =
                Waiting.until(
                        () -> chair().get(path("")).json().at("/items/" + item + "/votes/0"),
                        shown -> shown.hasNonNull("outcome"));
        String path = votePath(vote.path("proposalId").asText(), "/result");
        JsonNode result =
                Waiting.until(() -> chair().get(path), Reply::succeeded).json().path("result");

        assertThat(result.findValuesAsText("score")).containsExactly(scores);
        assertThat(result.at("/eligible/present/weight").asText()).isEqualTo("13");
        assertThat(vote.path("outcome").asText()).isEqualTo("SUCCEEDED");
    }

    private void cast(String vote, String handle, int choice) {
        member(handle).put(votePath(vote, "/ballot"), Map.of("choice", choice)).orFail();
    }

    private void close(String vote) {
        chair().post(votePath(vote, "/close"), Map.of("paper", false)).orFail();
    }

    private ApiClient chair() {
        return member("ada");
    }

    private ApiClient member(String handle) {
        return platform.signIn(platform.backup().row("users.account", "handle", handle).text("id"))
                .api();
    }

    private String path(String below) {
        return RestoredPlatform.API + "/meetings/" + meeting.text("id") + below;
    }

    private static String votePath(String vote, String below) {
        return RestoredPlatform.API + "/proposals/" + vote + below;
    }
}
