package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.DelegationRule;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.TieRule;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Every way of publishing in a token space freezes the space's token, and no other space has one.
 */
@QuarkusTest
class TokenRulesIT {
    BackingServices backing;
    FakeUserService users;

    private FakeSpace space;
    private FakeToken token;
    private UUID author;

    @BeforeEach
    void aCommunity() {
        space = users.aSpace();
        token = users.aToken(space);
        author = space.aMember(1);
    }

    @Test
    void theTokenReplacesDefaultsThatAreForMembers() {
        settle(
                0,
                "{\"oneMemberOneVote\":true,\"inviteesEligible\":true,\"delegation\":{\"depth\":\"3\"},\"ties\":\"STATUS_QUO\"}");

        Rules rules = announced(published(Map.of("secret", "belenios-3.3.0")));

        assertThat(rules.token()).isEqualTo(presentRule());
        assertThat(rules.delegation()).isEqualTo(DelegationRule.DIRECT);
        assertThat(rules.ties()).isEqualTo(TieRule.STATUS_QUO);
    }

    @Test
    void signaturesAndARunoffKeepTheTokenAsItWasPublished() {
        settle(1, "{}");
        TokenRule frozen = presentRule();
        UUID id = published(Map.of("ties", "RUNOFF"));
        token.minimum(9);

        as(space.aMember(1)).post(PROPOSAL + "/sign", id).then().statusCode(200);
        Instant at = Instant.now().truncatedTo(ChronoUnit.MICROS);
        new FakeServiceEvents().electorateReady(id, space.id(), at);
        new FakeServiceEvents().tied(id, space.id(), List.of(1, 2), at);

        String runoff =
                new KafkaProbe(backing)
                        .await(
                                "proposal-events",
                                event -> event.value().contains("\"runoffOf\":\"" + id),
                                1)
                        .getFirst()
                        .key();
        assertThat(announced(id).token()).isEqualTo(frozen);
        assertThat(announced(UUID.fromString(runoff)).token()).isEqualTo(frozen);
    }

    @Test
    void aCopyGetsThePresentSettingsOfTheToken() {
        Map<String, ?> earlier = publish(Map.of()).statusCode(200).extract().path("rules");
        token.minimum(9);
        token.withoutDelegation();

        publish(earlier)
                .statusCode(200)
                .body("rules.token.minimum", equalTo("9"))
                .body("rules.delegation.depth", equalTo("0"));
    }

    @Test
    void aSecretVoteDropsDecimalsOnceTheSupplyHasGrown() {
        weigh(101_000_000_000L);
        token.minimum(155);

        publish(secretWithQuorum("500"))
                .statusCode(200)
                .body("weightDecimals", equalTo(1))
                .body("rules.token.weightDecimals", equalTo("1"))
                .body("rules.token.minimum", equalTo("16"))
                .body("rules.quorum.amount", equalTo("50"));
        publish(Map.of()).body("rules.token.weightDecimals", equalTo("2"));
        publish(secretWithQuorum("505")).body("code", equalTo("too-heavy-for-secret"));
    }

    @Test
    void aSecretVoteLeavesRoomToGrowUnlessAnAmountNeedsTheDecimals() {
        weigh(99_000_000_000L);

        publish(secretWithQuorum("500")).body("rules.token.weightDecimals", equalTo("1"));
        publish(secretWithQuorum("505")).body("rules.token.weightDecimals", equalTo("2"));
    }

    @Test
    void aSecretVoteCannotDropWholeTokens() {
        weigh(10_100_000_000_000L);

        publish(secretWithQuorum("500")).body("code", equalTo("too-heavy-for-secret"));
    }

    @Test
    void aSecretVoteConvertsItsActionsOrIsRefused() {
        weigh(101_000_000_000L);
        author = space.aMember("OWNER", 1);

        publishInSecret(Map.of("proposing", Map.of("threshold", "500")))
                .body("actions[0].changes.proposing.threshold", equalTo("50"));
        publishInSecret(Map.of("token", Map.of("minimum", "500")))
                .body("code", equalTo("too-heavy-for-secret"));
    }

    @Test
    void authorsCannotChooseAToken() {
        Map<String, ?> foreign = JsonPath.from(users.aToken(users.aSpace()).rules()).getMap("");
        assertUnfit(foreign, "rules.token");

        space = users.aSpace();
        author = space.aMember(1);
        assertUnfit(foreign, "rules.token");
    }

    @Test
    void anAuthorsRulesForMembersAreRefusedByName() {
        assertUnfit(Map.of("oneMemberOneVote", true), "rules.oneMemberOneVote");
        assertUnfit(Map.of("inviteesEligible", true), "rules.inviteesEligible");
        assertUnfit(Map.of("delegation", Map.of("depth", "0")), "rules.delegation");
    }

    @Test
    void publishingWaitsForTheHoldersToBeFound() {
        token.refusePublishing("The holders are still being found.");

        publish(Map.of())
                .statusCode(409)
                .body("code", equalTo("token-not-ready"))
                .body("detail", equalTo("The holders are still being found."));
    }

    private void weigh(long hundredths) {
        space.scale(2, "OAR");
        token.weightDecimals(2);
        space.aMember(hundredths);
    }

    private static Map<String, ?> secretWithQuorum(String amount) {
        return Map.of(
                "secret",
                "belenios-3.3.0",
                "quorum",
                Map.of("base", "CAST", "comparison", "GE", "amount", amount));
    }

    private ValidatableResponse publishInSecret(Map<String, ?> changes) {
        Map<String, Object> draft = draft(space.id());
        draft.put("system", "basic");
        draft.remove("choices");
        draft.put("rules", secretWithQuorum("0"));
        draft.put("actions", List.of(Map.of("kind", "SETTINGS", "changes", changes)));
        return as(author).post(PROPOSAL + "/publish", created(author, draft)).then();
    }

    private void assertUnfit(Map<String, ?> rules, String field) {
        publish(rules)
                .statusCode(409)
                .body("code", equalTo("token-rules-unfit"))
                .body("errors.field", equalTo(List.of(field)));
    }

    private TokenRule presentRule() {
        return TokenRule.parse(StrictJson.parse(token.rule()).orElseThrow()).orElseThrow();
    }

    private Rules announced(UUID id) {
        String type = "proposal.published.v1";
        String payload = new KafkaProbe(backing).await("proposal-events", type, id).value();
        EventContract.assertKept(type, payload);
        return Rules.parse(StrictJson.parse(payload).orElseThrow().get("rules")).orElseThrow();
    }

    private UUID published(Map<String, ?> rules) {
        return UUID.fromString(publish(rules).statusCode(200).extract().path("id"));
    }

    private ValidatableResponse publish(Map<String, ?> rules) {
        Map<String, Object> draft = draft(space.id());
        draft.put("rules", rules);
        return as(author).post(PROPOSAL + "/publish", created(author, draft)).then();
    }

    private void settle(int signOffs, String defaultRules) {
        space.changeSettings(
                """
                {"proposing":{"role":"MEMBER","threshold":"0"},"signOffs":{"count":%d,"role":"MEMBER"},"defaultRules":%s,\
                "timelock":{"challengeSeconds":0,"minDelaySeconds":0,"graceSeconds":1209600,"vetoRoles":["GUARDIAN"]}}\
                """
                        .formatted(signOffs, defaultRules));
    }
}
