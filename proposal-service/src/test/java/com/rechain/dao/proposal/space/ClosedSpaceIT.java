package com.rechain.dao.proposal.space;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.expectState;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Operators of the platform close spaces and limit their proposals. */
@QuarkusTest
class ClosedSpaceIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String REASON = "Sells watches.";
    private static final String SIGNED =
            """
            {"proposing":{"role":"MEMBER","actionsRole":"MEMBER","threshold":"0"},\
            "signOffs":{"count":1,"role":"MEMBER"},\
            "timelock":{"challengeSeconds":0,"minDelaySeconds":0,"graceSeconds":60,"vetoRoles":["GUARDIAN"]},\
            "onlyByProposal":false}\
            """;

    FakeUserService users;

    private final FakeServiceEvents events = new FakeServiceEvents();

    @Test
    void nothingIsAddedToAClosedSpace() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID voted = aPublished(space.id(), author);
        UUID prepared = aDraft(space.id(), author);
        String comment = comments(author, voted).then().statusCode(201).extract().path("id");

        close(space, 1);

        refused(as(author).body(draft(space.id())).post(PROPOSALS));
        refused(as(author).post(PROPOSAL + "/publish", prepared));
        refused(comments(author, voted));
        refused(
                as(author)
                        .header("If-Match", "*")
                        .body(Map.of("body", "Something else."))
                        .put(PROPOSAL + "/comments/{comment}", voted, comment));
    }

    @Test
    void aClosedSpaceIsReadAndModeratedAndItsVotesGoOn() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember("OWNER", 5);
        UUID id = aPublished(space.id(), author);
        String comment = comments(author, id).then().statusCode(201).extract().path("id");

        close(space, 1);

        given().get(PROPOSAL, id).then().statusCode(200);
        as(author).delete(PROPOSAL + "/comments/{comment}", id, comment).then().statusCode(204);
        Instant ready = Instant.now();
        events.electorateReady(id, space.id(), ready);
        expectState(id, "ACTIVE");
    }

    @Test
    void theLastSignatureDoesNotPublishInAClosedSpace() {
        FakeSpace space = users.aSpace();
        space.changeSettings(SIGNED);
        UUID author = space.aMember(5);
        UUID signer = space.aMember(1);
        UUID id = aPublished(space.id(), author);

        close(space, 1);

        refused(as(signer).post(PROPOSAL + "/sign", id));
        expectState(id, "SIGNING");
    }

    @Test
    void aReopenedSpaceTakesProposalsAgain() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID id = aDraft(space.id(), author);
        close(space, 1);

        space.reopen();
        events.spaceClosed(space.id(), null, 2, Instant.now());

        await().atMost(LIMIT)
                .untilAsserted(() ->
                        as(author).body(draft(space.id())).post(PROPOSALS).then().statusCode(201));
        publish(author, id);
    }

    @Test
    void theUndecidedProposalsOfASpaceAreLimited() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID first = aPublished(space.id(), author);
        UUID second = aDraft(space.id(), author);
        space.limitOpenProposals(1);

        as(author)
                .post(PROPOSAL + "/publish", second)
                .then()
                .statusCode(409)
                .body("code", equalTo("space-limit-reached"))
                .body("limit", equalTo("openProposals"))
                .body("most", equalTo(1));
        as(author)
                .body(Map.of("reason", "It was a mistake."))
                .post(PROPOSAL + "/cancel", first)
                .then()
                .statusCode(200);

        publish(author, second);
    }

    /** Closes the space, and waits until this service has learned it. */
    private void close(FakeSpace space, long version) {
        UUID member = space.aMember(1);
        space.close(REASON);
        events.spaceClosed(space.id(), REASON, version, Instant.now());
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        as(member).body(draft(space.id())).post(PROPOSALS).then().statusCode(409));
    }

    private static Response comments(UUID member, UUID id) {
        return as(member)
                .body(Map.of("body", "Who pays for the scaffolding?"))
                .post(PROPOSAL + "/comments", id);
    }

    private static void refused(Response response) {
        response.then()
                .statusCode(409)
                .body("code", equalTo("space-closed"))
                .body("reason", equalTo(REASON));
    }
}
