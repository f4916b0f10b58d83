package com.rechain.dao.e2e.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.released.Release;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Clients that are generated from today's contracts and from released ones compile and work. */
@Execution(ExecutionMode.CONCURRENT)
class GeneratedClientIT {
    private static final String STEP_TYPES =
            "[TurnoutStep, ScoreStep, BarStep, ReasonStep, OutcomeStep]";

    @TempDir Path folder;

    @Test
    void todaysClientVotesAndReadsOpenEnums() {
        Election election = Election.withAnEmptySeat();
        GeneratedClient client = GeneratedClient.ofRunningPlatform(folder);

        signsInProposesAndVotes(client);

        assertThat(Meeting.noticed().correct().steps(client, "strict"))
                .isEqualTo("[NOTICE, CORRECTED]");
        assertThat(election.stepTypes(client, "strict")).isEqualTo(STEP_TYPES);
    }

    /** Meetings have gained the field {@code origin} and the step {@code CORRECTED} since then. */
    @Test
    void aReleasedClientVotesAndReadsWhatWasAddedSince() throws IOException {
        Election election = Election.withAnEmptySeat();
        GeneratedClient client = GeneratedClient.of(Release.of("84c56053"), folder);

        signsInProposesAndVotes(client);

        Meeting meeting = Meeting.noticed();
        assertThat(meeting.read().has("origin")).isTrue();
        assertThat(meeting.steps(client, "strict")).isEqualTo("[NOTICE]");

        // The release declared its enums closed, so its client needs the handler in docs/api.md.
        meeting.correct();
        assertThat(meeting.steps(client, "lenient")).isEqualTo("[NOTICE, null]");
        assertThatThrownBy(() -> meeting.steps(client, "strict"))
                .hasMessageContaining("Unexpected value 'CORRECTED'");
        assertThat(election.stepTypes(client, "lenient")).isEqualTo(STEP_TYPES);
    }

    private static void signsInProposesAndVotes(GeneratedClient client) {
        String handle = Community.freshHandle();
        SignedIn person = SignedIn.register(Platform.anyone(), handle, Community.PASSWORD);
        String email = person.api().get("/api/v1/users/me").orFail().text("email");

        String proposal = client.run("FirstVote", email, Community.PASSWORD);

        var ballot = person.api().get("/api/v1/proposals/" + proposal + "/ballot").orFail();
        assertThat(ballot.text("reason")).isEqualTo("It looks splendid.");
    }

    /** Its explanation has the code {@code SEATS_EMPTY}, which no release knows. */
    private record Election(Vote vote) {
        static Election withAnEmptySeat() {
            Community community = Community.of(0);
            Vote vote =
                    community.openVote(
                            Community.SHORT,
                            "approval",
                            List.of("Ana", "Bo", "Chen"),
                            Map.of("method", Map.of("seats", "2")));
            community
                    .owner()
                    .api()
                    .put(vote.path() + "/ballot", Map.of("choice", List.of(1)))
                    .orFail();
            return new Election(vote);
        }

        String stepTypes(GeneratedClient client, String mode) {
            assertThat(vote.result().json().findValuesAsText("code")).contains("SEATS_EMPTY");
            String accessToken = vote.community().owner().accessToken();
            return client.run("ResultSteps", accessToken, vote.proposalId().toString(), mode);
        }
    }

    private record Meeting(SignedIn admin, String id, Map<String, Object> notice) {
        private static final String PATH = "/api/v1/meetings";

        static Meeting noticed() {
            Community community = Community.of(1);
            Map<String, Object> notice = new HashMap<>();
            notice.put("spaceId", community.spaceId().toString());
            notice.put("title", "General meeting");
            notice.put("form", "HALL");
            notice.put("place", "The boathouse");
            notice.put("startsAt", Instant.now().plus(Duration.ofDays(30)).toString());
            notice.put("items", List.of(Map.of("title", "Accounts")));
            ApiClient api = community.owner().api();
            String id = api.post(PATH, notice).orFail().text("id");
            api.post(PATH + "/" + id + "/notice", Map.of()).orFail();
            return new Meeting(community.owner(), id, notice);
        }

        Meeting correct() {
            Map<String, Object> moved = new HashMap<>(notice);
            moved.put("place", "The town hall");
            admin.api().post(PATH + "/" + id + "/corrections", Map.of("meeting", moved)).orFail();
            return this;
        }

        JsonNode read() {
            return admin.api().get(PATH + "/" + id).orFail().json();
        }

        String steps(GeneratedClient client, String mode) {
            return client.run("MeetingSteps", admin.accessToken(), id, mode);
        }
    }
}
