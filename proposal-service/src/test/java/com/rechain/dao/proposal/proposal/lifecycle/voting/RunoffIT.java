package com.rechain.dao.proposal.proposal.lifecycle.voting;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.choiceDraft;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.tally.rules.ChangeOfVote;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which ties are followed by a runoff, and what the runoff looks like. */
@QuarkusTest
class RunoffIT {
    BackingServices backing;
    FakeUserService users;

    private final FakeServiceEvents voting = new FakeServiceEvents();

    @Test
    void aTieIsFollowedByOneRunoffOfTheTiedChoices() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = choiceDraft(space.id());
        draft.put("rules", Map.of("ties", "RUNOFF", "visibility", "HIDDEN_UNTIL_CLOSE"));
        draft.put("labels", List.of("roof"));
        draft.put("actions", List.of(Map.of("kind", "MANUAL", "description", "Build it.")));
        UUID id = created(author, draft);
        JsonPath published = publish(author, id).extract().jsonPath();

        Instant at = micros();
        voting.electorateReady(id, space.id(), at);
        voting.tied(id, space.id(), List.of(1, 3), at);
        voting.tied(id, space.id(), List.of(1, 3), at);
        UUID runoff = runoffOf(id);

        JsonPath next = read(runoff);
        assertThat(next.getString("runoffOf")).isEqualTo(id.toString());
        assertThat(next.getString("runoffProposalId")).isNull();
        assertThat(next.getList("choices")).isEqualTo(List.of("Slate", "Reed"));
        assertThat(next.getString("title")).isEqualTo(published.getString("title"));
        assertThat(next.getString("rules.ties")).isEqualTo("STATUS_QUO");
        assertThat(next.getString("rules.visibility")).isEqualTo("HIDDEN_UNTIL_CLOSE");
        assertThat(next.getString("actionsHash")).isEqualTo(published.getString("actionsHash"));
        assertThat(next.getInt("number")).isEqualTo(published.getInt("number") + 1);
        assertThat(window(next)).isEqualTo(window(published));
        assertThat(read(id).getString("state")).isEqualTo("TIED");
        given().header("Freshness-Token", now())
                .queryParam("spaceId", space.id())
                .queryParam("label", "roof")
                .queryParam("sort", "oldest")
                .get(PROPOSALS)
                .then()
                .body("items.id", contains(id.toString(), runoff.toString()));
        var event =
                new KafkaProbe(backing).await("proposal-events", "proposal.published.v1", runoff);
        EventContract.assertKept("proposal.published.v1", event.value());
        assertThat(JsonPath.from(event.value()).getString("runoffOf")).isEqualTo(id.toString());

        voting.electorateReady(runoff, space.id(), micros());
        voting.tied(runoff, space.id(), List.of(1, 2), micros());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> "TIED".equals(read(runoff).getString("state")));
        assertThat(read(runoff).getString("runoffProposalId")).isNull();
    }

    @Test
    void theRunoffOfABasicVoteHasTheSameChoices() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = draft(space.id());
        draft.put("rules", Map.of("ties", "RUNOFF"));
        UUID id = created(author, draft);
        publish(author, id);
        voting.electorateReady(id, space.id(), micros());
        voting.tied(id, space.id(), List.of(1, 2), micros());

        assertThat(read(runoffOf(id)).getList("choices"))
                .isEqualTo(List.of("For", "Against", "Abstain"));
    }

    @Test
    void aTieForTheLastSeatIsFollowedByARunoffForThatSeatWithoutTheActions() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = choiceDraft(space.id());
        draft.put("system", "approval");
        draft.put(
                "body",
                "We elect two.\n\n## Copper\n\nI last a hundred years.\n\n## Reed\n\nI grow nearby.");
        draft.put(
                "rules",
                Map.of(
                        "ties",
                        "RUNOFF",
                        "secret",
                        "belenios-3.3.0",
                        "method",
                        Map.of("seats", "2")));
        draft.put("actions", List.of(Map.of("kind", "MANUAL", "description", "Tell the court.")));
        UUID id = created(author, draft);
        publish(author, id);

        voting.electorateReady(id, space.id(), micros());
        voting.send(
                "voting-events",
                UUID.randomUUID(),
                "result.certified.v1",
                id,
                """
                {"proposalId":"%s","spaceId":"%s","outcome":"SUCCEEDED","result":{"winners":[2],"tied":[1,3]},"certifiedAt":"%s"}\
                """
                        .formatted(id, space.id(), micros()));

        JsonPath next = read(runoffOf(id));
        assertThat(next.getList("choices")).isEqualTo(List.of("Slate", "Reed"));
        assertThat(next.getString("body")).isEqualTo("We elect two.\n\n## Reed\n\nI grow nearby.");
        assertThat(next.getMap("rules.method"))
                .containsEntry("seats", "1")
                .containsEntry("mostApprovals", "1");
        assertThat(next.getString("rules.secret")).isEqualTo("belenios-3.3.0");
        assertThat(next.getList("actions")).isNullOrEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UNTIL_CLOSE, true", "NONE, false"})
    void aWithdrawalIsPassedOnWithTheNameAndWhetherBallotsCanChange(
            ChangeOfVote rule, boolean changeable) {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = choiceDraft(space.id());
        draft.put("system", "approval");
        draft.put("rules", Map.of("method", Map.of("seats", "1"), "changeOfVote", rule.code()));
        UUID id = created(author, draft);
        publish(author, id);

        voting.withdrawn(id, space.id(), 3, author);

        String type = "proposal.candidate-withdrawn.v1";
        String passed = new KafkaProbe(backing).await("proposal-events", type, id).value();
        EventContract.assertKept(type, passed);
        assertThat(JsonPath.from(passed).getString("candidate")).isEqualTo("Reed");
        assertThat(JsonPath.from(passed).getBoolean("changeable")).isEqualTo(changeable);
    }

    @Test
    void aWithdrawalIsShownAndWithoutAMajorityASecondRoundFollows() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        Map<String, Object> draft = choiceDraft(space.id());
        draft.remove("body");
        draft.put("system", "approval");
        draft.put("rules", Map.of("method", Map.of("seats", "1", "secondRound", true)));
        draft.put("actions", List.of(Map.of("kind", "MANUAL", "description", "Tell the court.")));
        UUID id = created(author, draft);
        publish(author, id);

        voting.electorateReady(id, space.id(), micros());
        voting.withdrawn(id, space.id(), 2, author);
        voting.send(
                "voting-events",
                UUID.randomUUID(),
                "result.certified.v1",
                id,
                """
                {"proposalId":"%s","outcome":"DEFEATED","result":{"election":{"seats":1,"secondRound":[1,3]}},"certifiedAt":"%s"}\
                """
                        .formatted(id, micros()));

        JsonPath next = read(runoffOf(id));
        assertThat(read(id).getList("withdrawn")).containsExactly(2);
        assertThat(next.getList("withdrawn")).isNull();
        assertThat(next.getList("choices")).containsExactly("Slate", "Reed");
        assertThat(next.getString("body")).isEmpty();
        assertThat(next.getList("actions")).hasSize(1);
        given().header("Freshness-Token", now())
                .get(PROPOSALS + "?stage=CLOSED&spaceId=" + space.id())
                .then()
                .body("items.id", contains(id.toString()));
    }

    @Test
    void aTieHasNoRunoffWithoutTheRule() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID id = created(author, choiceDraft(space.id()));
        publish(author, id);
        voting.electorateReady(id, space.id(), micros());
        voting.tied(id, space.id(), List.of(1, 2), micros());

        await().atMost(Duration.ofSeconds(60))
                .until(() -> "TIED".equals(read(id).getString("state")));
        given().header("Freshness-Token", now())
                .get(PROPOSAL, id)
                .then()
                .body("runoffProposalId", nullValue());
    }

    @Test
    void rulesThatNeedAllOptionsCannotHaveARunoff() {
        FakeSpace space = users.aSpace();
        Map<String, Object> draft = choiceDraft(space.id());
        draft.put("system", "stv");
        draft.put("rules", Map.of("ties", "RUNOFF"));

        as(space.aMember(1))
                .body(draft)
                .post(PROPOSALS)
                .then()
                .statusCode(400)
                .body("errors.field", hasItem(equalTo("rules.ties")))
                .body("errors.rule", hasItem(equalTo("runoff")));
    }

    private static UUID runoffOf(UUID id) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> read(id).getString("runoffProposalId") != null);
        return UUID.fromString(read(id).getString("runoffProposalId"));
    }

    private static JsonPath read(UUID id) {
        return given().header("Freshness-Token", now()).get(PROPOSAL, id).jsonPath();
    }

    private static Duration window(JsonPath proposal) {
        return Duration.between(
                Instant.parse(proposal.getString("startsAt")),
                Instant.parse(proposal.getString("endsAt")));
    }

    private static Instant micros() {
        return Instant.now().truncatedTo(ChronoUnit.MICROS);
    }
}
