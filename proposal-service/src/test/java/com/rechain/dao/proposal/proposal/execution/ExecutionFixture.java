package com.rechain.dao.proposal.proposal.execution;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.fake.FakeSpace;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;

/** Creates proposals that have succeeded, and reads the state of their execution. */
final class ExecutionFixture {
    private static final String SETTINGS =
            """
            {"proposing":{"role":"MEMBER","actionsRole":"MEMBER","threshold":"0"},"signOffs":{"count":0,"role":"MEMBER"},\
            "timelock":{"challengeSeconds":%d,"minDelaySeconds":%d,"graceSeconds":%d,"vetoRoles":["GUARDIAN"]}}\
            """;
    static final Map<String, Object> MANUAL =
            Map.of("kind", "MANUAL", "description", "Sign the contract.");

    /** Creates and publishes a proposal with these actions, and makes it succeed. */
    UUID succeeded(FakeSpace space, UUID author, List<Map<String, Object>> actions) {
        Map<String, Object> draft = draft(space.id());
        draft.put("actions", actions);
        UUID id = created(author, draft);
        publish(author, id);
        conclude(space, id);
        return id;
    }

    /** Makes a published proposal succeed. Returns when its result was certified. */
    Instant conclude(FakeSpace space, UUID id) {
        FakeServiceEvents voting = new FakeServiceEvents();
        Instant at = Instant.now().truncatedTo(ChronoUnit.MICROS);
        voting.electorateReady(id, space.id(), at);
        voting.certified(id, space.id(), "SUCCEEDED", at);
        return at;
    }

    /** Sets the challenge period, the delay and the grace of the space, in seconds. */
    static void settle(FakeSpace space, int challenge, int delay, int grace) {
        space.changeSettings(SETTINGS.formatted(challenge, delay, grace));
    }

    static Map<String, Object> note(String text) {
        return Map.of("note", text);
    }

    static ValidatableResponse veto(UUID userId, UUID id, String reason) {
        return as(userId).body(Map.of("reason", reason)).post(PROPOSAL + "/veto", id).then();
    }

    /** Requests the key that the webhooks of the space are signed with. */
    static ValidatableResponse key(UUID userId, UUID spaceId) {
        return as(userId)
                .queryParam("spaceId", spaceId)
                .get("/api/v1/proposals/webhook-key")
                .then();
    }

    static ValidatableResponse execution(UUID id) {
        return given().get(PROPOSAL + "/execution", id)
                .then()
                .statusCode(200)
                .body("proposalId", notNullValue());
    }

    static List<String> statuses(UUID id) {
        return execution(id).extract().path("actions.status");
    }

    static ConditionFactory awaitExecution(UUID id) {
        return await("execution of " + id).atMost(Duration.ofSeconds(60));
    }
}
