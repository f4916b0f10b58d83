package com.rechain.dao.user.spaces.governance.rescaling;

import static com.rechain.dao.user.support.SpaceSettings.aUsableSpace;
import static com.rechain.dao.user.support.SpaceSettings.set;
import static com.rechain.dao.user.support.SpaceSettings.with;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changing the decimals of a space keeps every amount, or changes nothing. */
@QuarkusTest
class WeightDecimalsIT {
    private static final String SPACE = "/api/v1/spaces/{id}";

    BackingServices backing;
    FakeProposalService proposals;
    @Inject Primary primary;
    @Inject ListAccess lists;
    @Inject BulkInvitations invitations;

    private Person ada;
    private UUID space;

    @BeforeEach
    void foundASpace() {
        ada = Person.create();
        space = aUsableSpace(ada);
    }

    @Test
    void membersInvitationsAndSettingsKeepTheirAmounts() {
        Map<String, Object> quorum = Map.of("base", "CAST", "comparison", "GE", "amount", "7");
        set(ada, space, "\"0\"", with("defaultRules", Map.of("quorum", quorum)))
                .then()
                .statusCode(200);
        invite("12345678901234567890");

        change(Map.of("weightDecimals", 18, "weightUnit", " m² "))
                .statusCode(200)
                .body("weightUnit", equalTo("m²"));
        change(Map.of("weightDecimals", 2))
                .statusCode(200)
                .body("weightDecimals", equalTo(2))
                .body("weightUnit", equalTo("m²"));

        assertThat(weightOf(ada)).isEqualTo("1000");
        read("/invitations").body("items.weight", contains("1234567890123456789000"));
        read("/settings")
                .body("settings.proposing.threshold", equalTo("1000"))
                .body("settings.defaultRules.quorum.amount", equalTo("700"));
        Person.create().joins(space).then().body("weight", equalTo("100"));
        change(Map.of("weightUnit", "")).statusCode(200).body("weightUnit", nullValue());
    }

    @Test
    void aFounderWeighsOne() {
        space =
                UUID.fromString(
                        ada.sends(
                                        Map.of(
                                                "slug",
                                                Person.newHandle(),
                                                "name",
                                                "Flats",
                                                "weightDecimals",
                                                3,
                                                "weightUnit",
                                                "m²"))
                                .post("/api/v1/spaces")
                                .then()
                                .statusCode(201)
                                .extract()
                                .path("id"));

        assertThat(weightOf(ada)).isEqualTo("1000");
        electorate(Instant.now())
                .body("weightDecimals", equalTo(3))
                .body("weightUnit", equalTo("m²"));
    }

    @Test
    void theExportHasAmountsTheUnitAndTheNameOfTheSpace() {
        change(Map.of("weightDecimals", 3, "weightUnit", "m²")).statusCode(200);
        ada.puts(space, ada, Map.of("weight", "1125")).then().statusCode(200);

        String table =
                read("/members/export")
                        .header(
                                "Content-Disposition",
                                containsString("filename*=UTF-8''members-A%20space.csv"))
                        .extract()
                        .asString();

        assertThat(table)
                .contains(
                        "joinedAt,confirmedEmail,unit\r\n",
                        ada.id() + ",1.1250,OWNER,",
                        ",1,MODERATOR,")
                .endsWith(",m²\r\n");
    }

    @Test
    void anEarlierElectorateKeepsItsWeights() {
        Instant before = Instant.now();

        change(Map.of("weightDecimals", 2)).statusCode(200);

        electorate(before)
                .body("weightDecimals", equalTo(0))
                .body("entries.weight", contains("10", "1"));
        electorate(Instant.now())
                .body("weightDecimals", equalTo(2))
                .body("entries.weight", contains("1000", "100"));
    }

    @Test
    void aLossIsRefusedWithItsCauseAndChangesNothing() {
        change(Map.of("weightDecimals", 2)).statusCode(200);
        set(ada, space, "\"0\"", with("onlyByProposal", false)).then().statusCode(200);
        change(Map.of("weightDecimals", 0))
                .statusCode(409)
                .body("detail", containsString("proposing.threshold"));

        invite("250");
        change(Map.of("weightDecimals", 0))
                .statusCode(409)
                .body("detail", containsString("2.5 of an unanswered invitation"));
        assertThat(weightOf(ada)).isEqualTo("1000");

        ada.puts(space, ada, Map.of("weight", "1250")).then().statusCode(200);
        change(Map.of("weightDecimals", 0))
                .statusCode(409)
                .body("code", equalTo("weights-do-not-fit"))
                .body("detail", containsString("12.5 of @" + ada.handle()));
        read("").body("weightDecimals", equalTo(2));
    }

    @Test
    void anOverflowAndBadValuesAreRefused() {
        ada.puts(space, ada, Map.of("weight", "9".repeat(37))).then().statusCode(200);

        change(Map.of("weightDecimals", 2))
                .statusCode(409)
                .body("detail", containsString("38 digits"));
        change(Map.of("weightDecimals", 19)).statusCode(400);
        change(Map.of("weightUnit", "x".repeat(21))).statusCode(400);
        change(Map.of("weightDecimals", 1)).statusCode(200);
    }

    @Test
    void aWaitingProposalWithAmountsKeepsTheDecimals() {
        proposals.waitsWithAmounts(space, 7);
        change(Map.of("weightDecimals", 2))
                .statusCode(409)
                .body("code", equalTo("weight-decimals-in-use"))
                .body("number", equalTo(7));

        proposals.startOutage();
        change(Map.of("weightDecimals", 2)).statusCode(503);
        change(Map.of("weightUnit", "shares")).statusCode(200);
    }

    @Test
    void aMeetingWithAmountsKeepsTheDecimals() {
        proposals.meetings().waitsWithAmounts(space, "AGM");

        change(Map.of("weightDecimals", 2)).statusCode(409).body("meeting", equalTo("AGM"));
    }

    @Test
    void aDecidedAmountIsConvertedWhenItIsCarriedOut() {
        change(Map.of("weightDecimals", 2)).statusCode(200);
        Map<String, Object> action =
                Map.of(
                        "kind",
                        "SETTINGS",
                        "changes",
                        Map.of("proposing", Map.of("threshold", "25")));

        new InternalApi()
                .execute(
                        space,
                        Ids.next(),
                        Map.of("proposalId", Ids.next(), "action", action, "weightDecimals", 1))
                .then()
                .statusCode(200);

        read("/settings").body("settings.proposing.threshold", equalTo("250"));
    }

    @Test
    void aListThatWasReadWithTheOldDecimalsIsRefused() {
        Future<Response> sent =
                QuarkusTransaction.requiringNew()
                        .call(() -> {
                            Sql.of("UPDATE space SET weight_decimals = 2 WHERE id = ?", space)
                                    .update(primary);
                            return untilItWaitsForALock(() ->
                                    ada.asks()
                                            .contentType("text/csv")
                                            .body("email,weight\nida@example.org,3\n")
                                            .post(SPACE + "/invitation-lists", space));
                        });

        assertThat(sent)
                .succeedsWithin(Duration.ofMinutes(1))
                .extracting(Response::statusCode)
                .isEqualTo(409);
        read("/invitations").body("items", empty());
    }

    @Test
    void aListThatIsBeingSentIsConvertedToo() {
        SpaceKey key = new SpaceKey.ById(space);
        ListAccess.Editor reader = lists.require(key, ada.id());
        Invitee ida =
                Invitee.Address.of(
                        EmailAddress.parse(Person.newHandle() + "@example.org").orElseThrow());
        InvitationOffer offer = new InvitationOffer(SpaceRole.MEMBER, Weight.ONE, "");

        Future<ValidatableResponse> changed =
                QuarkusTransaction.requiringNew()
                        .call(() -> {
                            lists.reauthorize(key, reader);
                            var change =
                                    untilItWaitsForALock(() -> change(Map.of("weightDecimals", 2)));
                            invitations.send(
                                    space,
                                    List.of(new BulkInvitations.Entry(ida, offer)),
                                    ada.id());
                            return change;
                        });

        assertThat(changed)
                .succeedsWithin(Duration.ofMinutes(1))
                .satisfies(reply -> reply.statusCode(200));
        read("/invitations").body("items.weight", contains("100"));
    }

    /** Starts a request, and returns when it waits for the row of the space or has ended. */
    private <T> Future<T> untilItWaitsForALock(Supplier<T> request) {
        Future<T> response = CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
        Sql waiting =
                Sql.of(
                        "SELECT id FROM information_schema.processlist WHERE id <> CONNECTION_ID()"
                                + " AND LOWER(info) REGEXP '^(select .* from space .*(share mode|for update)|update space |insert into invitation )'");
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(() ->
                        response.isDone()
                                || waiting.first(primary, row -> row.getLong(1)).isPresent());
        return response;
    }

    private void invite(String weight) {
        ada.sends(Map.of("email", Person.newHandle() + "@example.org", "weight", weight))
                .post(SPACE + "/invitations", space)
                .then()
                .statusCode(201);
    }

    private ValidatableResponse change(Map<String, Object> fields) {
        Response present = ada.asks().get(SPACE, space);
        return ada.sends(fields)
                .header("If-Match", present.header("ETag"))
                .patch(SPACE, space)
                .then();
    }

    private ValidatableResponse read(String path) {
        return ada.asks().get(SPACE + path, space).then().statusCode(200);
    }

    private String weightOf(Person member) {
        return read("/power/" + member.id()).extract().path("weight");
    }

    private ValidatableResponse electorate(Instant at) {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .queryParam("at", at.toString())
                .get("/internal/v1/spaces/{id}/electorate", space)
                .then()
                .statusCode(200);
    }
}
