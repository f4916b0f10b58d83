package com.rechain.dao.user.spaces.token;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static com.rechain.dao.user.support.TokenApi.address;
import static com.rechain.dao.user.support.TokenApi.idOf;
import static com.rechain.dao.user.support.TokenApi.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.support.DelegatingMembers;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A token space takes weights and delegations from its chain, and from nowhere else. */
@QuarkusTest
class TokenSpaceIT {
    private static final String SPACE = "/api/v1/spaces/{id}";
    private static final String WHALE = address(1);
    private static final String SMALL = address(2);
    private static final String TREASURY = address(3);
    private static final String DELEGATE = address(4);

    private final InternalApi internal = new InternalApi();
    private Person ada;
    private TokenApi api;

    @BeforeEach
    void mint() {
        ada = Person.create();
        api = TokenApi.minted(Map.of(WHALE, 100, SMALL, 3, TREASURY, 1_000));
    }

    @Test
    void aSpaceCanBeFoundedDuringTheScanButPublishesOnlyAfterIt() {
        TokenApi young = new TokenApi(DemoToken.deployPlain(SharedChain.get()));
        young.token().mint(WHALE, DemoToken.whole(1_000));
        young.found(ada, Map.of("delegation", "TOKEN"), Map.of())
                .then()
                .statusCode(400)
                .body("detail", containsString("no function delegates"));

        UUID space = young.space(ada, Map.of());

        fresh(ada.asks())
                .get(SPACE + "/overview", space)
                .then()
                .body("space.token.contract", equalTo(young.token().address()))
                .body("space.weightDecimals", equalTo(8))
                .body("space.weightUnit", equalTo("PLAIN"))
                .body("space.ballotLinks", equalTo(false))
                .body("membership.weight", equalTo("0"))
                .body("settings.settings.token.delegation", equalTo("NONE"));
        assertThat(facts(space).path("tokenProblem").asText()).contains("still being found");
        fresh().get(SPACE + "/holders/" + WHALE, space).then().statusCode(409);
        fresh(ada.asks()).get(SPACE + "/electorate", space).then().body("voters", equalTo(0));
        internal.preview(space, Map.of("onlyByProposal", true)).then().statusCode(409);

        SharedChain.get().finalizeAll();
        young.awaitShown("/state", "READY");
        assertThat(facts(space).hasNonNull("tokenProblem")).isFalse();
        internal.publishing(space, ada.id(), Instant.EPOCH, List.of())
                .then()
                .body("tokenProblem", containsString("too new"));

        young.token().mintSilently(SMALL, BigInteger.ONE);
        SharedChain.get().finalizeAll();
        young.track(ada);
        young.awaitShown("/state", "REFUSED");
        assertThat(facts(space).path("tokenProblem").asText()).contains("but the supply is");
    }

    @Test
    void foundingNamesTheFieldThatIsWrong() {
        Map.of(
                        "token.chainId",
                        Map.of("chainId", 7),
                        "token.contract",
                        Map.of("contract", "loom"),
                        "token.minimum",
                        Map.of("minimum", "1.5"),
                        "token.excluded[1]",
                        Map.of("excluded", List.of(WHALE, "0x1")))
                .forEach((field, token) ->
                        api.found(ada, token, Map.of())
                                .then()
                                .statusCode(400)
                                .body("errors[0].field", equalTo(field)));
        api.found(ada, Map.of(), Map.of("template", "ASSOCIATION")).then().statusCode(400);
        assertRefused(api.found(ada, Map.of(), Map.of("visibility", "PRIVATE")));
        assertRefused(api.found(ada, Map.of(), Map.of("weightDecimals", 2)));
    }

    @Test
    void weightsAndDelegatesComeFromTheNewestReadingUnderThePresentSettings() {
        api.token().delegate(Map.of(WHALE, DELEGATE, SMALL, DELEGATE, TREASURY, WHALE));
        SharedChain.get().finalizeAll();
        api.read();
        UUID space = api.space(ada, Map.of("excluded", List.of(TREASURY)));

        fresh().get(SPACE + "/delegates", space)
                .then()
                .body("items.address", contains(DELEGATE))
                .body("items.received", contains("103"));
        fresh().get(SPACE + "/delegates/" + idOf(DELEGATE), space)
                .then()
                .body("delegators", equalTo(2));
        fresh().get(SPACE + "/delegates/" + idOf(WHALE), space)
                .then()
                .body("received", equalTo("0"))
                .body("address", equalTo(WHALE));
        fresh().get(SPACE + "/holders/" + WHALE, space)
                .then()
                .body("weight", equalTo("100"))
                .body("delegate", equalTo(DELEGATE));
        fresh().get(SPACE + "/holders/" + TREASURY, space)
                .then()
                .body("weight", equalTo("0"))
                .body("balance", equalTo("1000"))
                .body("delegate", nullValue());
        fresh().get(SPACE + "/power/" + idOf(SMALL), space).then().body("weight", equalTo("3"));
        fresh(ada.asks())
                .get(SPACE + "/electorate", space)
                .then()
                .body("voters", equalTo(2))
                .body("weightsDiffer", equalTo(true));

        set(
                        space,
                        settings -> {
                            settings.withObject("/token")
                                    .put("minimum", "4")
                                    .put("delegation", "NONE");
                            settings.withObject("/proposing").put("threshold", "100");
                        })
                .then()
                .statusCode(200);
        fresh().get(SPACE + "/delegates", space).then().body("items", empty());
        internal.publishingInSecret(space, idOf(WHALE))
                .then()
                .body("weight", equalTo("100"))
                .body("leastTotalWeight", equalTo("100"));
    }

    @Test
    void theTokenStaysAndSettingsCannotLockHoldersOut() {
        api.read();
        UUID space = api.space(ada, Map.of("excluded", List.of()));

        set(space, settings -> settings.remove("token")).then().statusCode(200);
        assertThat(facts(space).path("token")).isEqualTo(api.rule().toJson());
        set(
                        space,
                        settings ->
                                settings.withArray("/token/excluded")
                                        .add("local:" + Address.of(TREASURY).checksummed())
                                        .add(SMALL)
                                        .add(SMALL))
                .then()
                .body("settings.token.excluded", contains(SMALL, TREASURY));

        Map.of(
                        "settings.token.contract",
                        Map.of("token", Map.of("contract", WHALE)),
                        "settings.token.leadSeconds",
                        Map.of("token", Map.of("leadSeconds", "soon")),
                        "settings.token.excluded[0]",
                        Map.of("token", Map.of("excluded", List.of("treasury"))),
                        "keeps it",
                        "{\"token\":null}",
                        "settings.defaultRules.token",
                        Map.of("defaultRules", Map.of("token", Map.of("minimum", "1"))),
                        "oneMemberOneVote",
                        Map.of("defaultRules", Map.of("oneMemberOneVote", true)),
                        "No holder would",
                        Map.of("token", Map.of("minimum", "101")),
                        "too few other members",
                        Map.of("signOffs", Map.of("count", 2)))
                .forEach((cause, change) ->
                        assertThat(internal.preview(space, change).asString()).contains(cause));
        // A holder can follow and publish, and the owner can sign.
        internal.preview(space, Map.of("signOffs", Map.of("count", 1, "role", "OWNER")))
                .then()
                .statusCode(204);
        internal.preview(
                        space,
                        Map.of(
                                "signOffs",
                                Map.of("count", 1, "role", "OWNER"),
                                "proposing",
                                Map.of("threshold", "101")))
                .then()
                .statusCode(409);
        set(ada.founds("PUBLIC"), settings -> settings.set("token", api.rule().toJson()))
                .then()
                .statusCode(400);
    }

    @Test
    void followersHaveRolesButNoWeightsOrDelegationsOfOurs() {
        UUID space = api.space(ada, Map.of());
        Person ben = Person.create();
        ben.joins(space).then().body("weight", equalTo("0"));
        internal.publishing(space, ben.id(), Instant.now(), List.of())
                .then()
                .body("weight", equalTo("0"))
                .body("settings.settings.proposing.threshold", equalTo("1"));
        assertThat(facts(space).hasNonNull("weight")).isFalse();
        ada.puts(space, ben, Map.of("role", "MODERATOR", "weight", "0")).then().statusCode(200);

        assertRefused(ada.puts(space, ben, Map.of("weight", "1")));
        assertRefused(
                ada.sends(List.of(Map.of("userId", ben.id(), "weight", "1")))
                        .post(SPACE + "/weights", space));
        assertRefused(
                ada.sends(Map.of("openLink", true, "weight", "1"))
                        .post(SPACE + "/invitations", space));
        assertRefused(
                ada.asks()
                        .contentType("text/csv")
                        .body("email,weight\nfinn@example.org,5\n")
                        .post(SPACE + "/invitation-lists", space));
        assertRefused(
                ada.sends(Map.of("weight", "1"))
                        .post(SPACE + "/join-requests/" + ben.id() + "/admit", space));
        assertRefused(
                ada.sends(Map.of("name", "Finn")).post(SPACE + "/addressless-members", space));
        assertRefused(
                ada.sends(
                                DelegatingMembers.body(
                                        DelegatingMembers.SPACE, Map.of(ben, 10_000), null))
                        .put(SPACE + "/delegations", space));
        assertRefused(
                fresh().queryParam("at", "2020-01-01T00:00:00Z")
                        .get(SPACE + "/power/" + ben.id(), space));
        Map.of(
                        "visibility",
                        "PRIVATE",
                        "joining",
                        "REQUEST",
                        "joinWithoutWeight",
                        false,
                        "ballotLinks",
                        true,
                        "weightDecimals",
                        2)
                .forEach((field, value) ->
                        assertRefused(
                                ada.sends(Map.of(field, value))
                                        .header("If-Match", "*")
                                        .patch(SPACE, space)));
        ada.sends(Map.of("about", "Ours", "weightUnit", "looms"))
                .header("If-Match", "*")
                .patch(SPACE, space)
                .then()
                .statusCode(200);
    }

    @Test
    void anOrdinarySpaceHasDelegatesButNoHolders() {
        DelegatingMembers members = DelegatingMembers.create();
        members.gives(
                members.ada(),
                DelegatingMembers.SPACE,
                Map.of(members.ben(), 2_000, members.cay(), 8_000));
        UUID space = members.space();

        fresh().get(SPACE + "/delegates/" + members.ben().id(), space)
                .then()
                .body("delegators", equalTo(1))
                .body("received", equalTo("20"));
        fresh().get(SPACE + "/delegates/" + members.ada().id(), space)
                .then()
                .body("received", equalTo("0"));
        fresh().get(SPACE + "/holders/" + WHALE, space).then().statusCode(404);
        assertThat(fresh().get(SPACE + "/overview", space).asString()).doesNotContain("\"token\"");
    }

    private JsonNode facts(UUID space) {
        return json(
                internal.publishing(space, ada.id(), SharedChain.get().latest().time(), List.of()));
    }

    private Response set(UUID space, Consumer<ObjectNode> change) {
        ObjectNode settings = json(internal.settings(space)).withObject("/settings");
        change.accept(settings);
        return ada.sends(settings.toString())
                .header("If-Match", "*")
                .put(SPACE + "/settings", space);
    }

    private static void assertRefused(Response response) {
        response.then().statusCode(409).body("code", equalTo("not-in-token-space"));
    }
}
