package com.rechain.dao.proposal.proposal.draft;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.publish;
import static com.rechain.dao.proposal.Fixture.read;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The amounts of weight in a proposal keep their meaning when the space changes its decimals. */
@QuarkusTest
class DraftScaleIT {
    BackingServices backing;
    FakeUserService users;

    private final FakeServiceEvents voting = new FakeServiceEvents();
    private FakeSpace space;
    private UUID author;

    @BeforeEach
    void aSpaceWithOneDecimal() {
        space = users.aSpace();
        space.scale(1, "shares");
        author = space.aMember(50);
    }

    @Test
    void aDraftFollowsTheEventAndThenTheSpaceWhenItIsPublished() {
        Map<String, Object> draft = withQuorum("125");
        draft.put(
                "actions",
                List.of(
                        Map.of(
                                "kind",
                                "SETTINGS",
                                "changes",
                                Map.of("proposing", Map.of("threshold", "5")))));
        UUID id = created(author, draft);

        voting.send(
                "user-events",
                Ids.next(),
                "space.settings-changed.v1",
                space.id(),
                """
                {"spaceId":"%s","slug":"%s","name":"A space","visibility":"PUBLIC","version":1,"weightDecimals":2,"changedAt":"%s"}\
                """
                        .formatted(space.id(), space.name(), Instant.now()));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> read(author, id, now()).body("rules.quorum.amount", equalTo("1250")));
        space.scale(3, "shares");

        publish(author, id)
                .body("rules.quorum.amount", equalTo("12500"))
                .body("actions[0].changes.proposing.threshold", equalTo("500"))
                .body("weightDecimals", equalTo(3));
    }

    @Test
    void aCopyWithFrozenRulesMeansTheSameInTheDecimalsOfToday() {
        Map<String, Object> copy = withQuorum("125");
        copy.put("rules", publish(author, created(author, copy)).extract().path("rules"));
        copy.put("weightDecimals", 1);

        space.scale(2, "shares");
        publish(author, created(author, copy)).body("rules.quorum.amount", equalTo("1250"));
        space.scale(0, "shares");
        as(author)
                .body(copy)
                .post(PROPOSALS)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("rules.quorum.amount"));
        copy.put("weightDecimals", -1);
        as(author)
                .body(copy)
                .post(PROPOSALS)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("weightDecimals"));
    }

    @Test
    void anAmountThatWouldBeLostStopsPublishing() {
        UUID id = created(author, withQuorum("125"));
        space.scale(0, "shares");

        as(author)
                .post(PROPOSAL + "/publish", id)
                .then()
                .statusCode(409)
                .body("code", equalTo("weights-do-not-fit"))
                .body("errors[0].field", equalTo("rules.quorum.amount"));
    }

    @Test
    void weightsThatCannotBeDecryptedStopPublishingASecretVote() {
        Map<String, Object> draft = draft(space.id());
        draft.put("rules", Map.of("secret", "belenios-3.3.0"));
        publish(author, created(author, draft))
                .body("rules.visibility", equalTo("HIDDEN_UNTIL_CLOSE"));
        space.aMember(100_000_000_000L);

        as(author)
                .post(PROPOSAL + "/publish", created(author, draft))
                .then()
                .statusCode(409)
                .body("code", equalTo("too-heavy-for-secret"));
    }

    @Test
    void theAmountOfAPresetMeansWholeUnits() {
        Map<String, Object> draft = draft(space.id());
        draft.put("rules", Map.of("preset", "compound-bravo"));

        publish(author, created(author, draft)).body("rules.quorum.amount", equalTo("4000000"));
    }

    @Test
    void onlyAProposalWithAmountsHoldsTheDecimalsAndOnlyUntilItsStart() {
        UUID free = created(author, draft(space.id()));
        UUID fixed = created(author, withQuorum("125"));
        publish(author, free);
        int number = publish(author, fixed).extract().path("number");
        assertThat(waiting()).containsExactly(number);

        voting.send(
                "voting-events",
                Ids.next(),
                "electorate.ready.v1",
                free,
                """
                {"proposalId":"%1$s","spaceId":"%2$s","at":"%3$s","voters":1,"totalWeight":"500","weightDecimals":2,\
                "weightUnit":"m2","merkleRoot":"%4$s","readyAt":"%3$s"}\
                """
                        .formatted(free, space.id(), Instant.now(), "0".repeat(64)));
        voting.electorateReady(fixed, space.id(), Instant.now());

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> {
                    assertThat(waiting()).isEmpty();
                    read(author, free, now())
                            .body("weightDecimals", equalTo(2))
                            .body("weightUnit", equalTo("m2"));
                });
    }

    private Map<String, Object> withQuorum(String amount) {
        Map<String, Object> draft = draft(space.id());
        draft.put(
                "rules",
                Map.of("quorum", Map.of("base", "CAST", "comparison", "GE", "amount", amount)));
        return draft;
    }

    private List<Integer> waiting() {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .queryParam("spaceId", space.id())
                .get("/internal/v1/votes/waiting-with-amounts")
                .path("numbers");
    }
}
