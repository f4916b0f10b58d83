package com.rechain.dao.user.spaces.members.ballotlink;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.AuthenticatorApp;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The link in a mail about a vote gives access to one ballot, as long as everything behind it
 * holds.
 */
@QuarkusTest
class BallotLinkIT {
    FakeProposalService proposals;
    @Inject Primary primary;
    @Inject Mailbox mailbox;

    private final UUID proposal = Ids.next();
    private final InternalApi internal = new InternalApi();
    private Person owner;
    private Person ada;
    private UUID space;

    @BeforeEach
    void aMemberAndARunningVote() {
        owner = Person.create();
        ada = Person.create();
        space = owner.founds("PUBLIC");
        Mailbox.markConfirmed(primary, ada.handle());
        ada.joins(space).then().statusCode(201);
        endsIn(Duration.ofDays(3));
    }

    @Test
    void itSaysWhoseBallotItIsAndOpensNothingElse() {
        String token = token();

        Response opened = open(proposal, token);

        opened.then()
                .statusCode(200)
                .header("Cache-Control", equalTo("no-store"))
                .body("voter.id", equalTo(ada.id().toString()))
                .body("space.name", equalTo("A space"))
                .body("expiresIn", equalTo(600));
        assertThat(opened.cookies()).isEmpty();
        for (String route :
                List.of(
                        "users/me",
                        "users/me/spaces",
                        "auth/sessions",
                        "spaces/" + ada.founds("PRIVATE"))) {
            holder(opened).get("/api/v1/" + route).then().statusCode(403);
        }
        holder(opened).post("/api/v1/spaces/{id}/leave", space).then().statusCode(403);
        open(Ids.next(), token).then().statusCode(404);
        given().get("/api/v1/links/{token}", token).then().statusCode(404);
        open(proposal, token).then().statusCode(200);
    }

    @Test
    void staleConnectionsToProposalServiceAreNoFailure() {
        String token = token();
        proposals.hangUp(4);

        open(proposal, token).then().statusCode(200);
    }

    @Test
    void allMailsOfASpaceShareOneRow() {
        assertThat(token()).isEqualTo(token());
        internal.ballotLinks(space, Ids.next(), List.of(ada.id())).then().statusCode(200);

        assertThat(mailbox.links(ada.email(), LinkKind.BALLOT)).hasSize(1);
    }

    @Test
    void strangersAndUnconfirmedAddressesGetNone() {
        Person stranger = Person.create();
        Mailbox.markConfirmed(primary, stranger.handle());

        assertThat(paths(owner, stranger, ada)).containsOnlyKeys(ada.id().toString());
    }

    @Test
    void itEndsWithTheVote() {
        String token = token();
        endsIn(Duration.ofMinutes(2));
        assertThat(open(proposal, token).<Integer>path("expiresIn")).isBetween(1, 120);

        endsIn(Duration.ofDays(1)).put("canceledAt", "2026-01-01T00:00:00Z");
        isClosed(token, "EXPIRED");
        endsIn(Duration.ofDays(1)).put("concludedAt", "2026-01-01T00:00:00Z");
        isClosed(token, "EXPIRED");
        endsIn(Duration.ofMinutes(-1));
        isClosed(token, "EXPIRED");
        proposals.startOutage();
        open(proposal, token).then().statusCode(503);
    }

    @Test
    void onRequestItShowsTheResultForNinetyDays() {
        String token = token();
        openOrResult(token).then().body("resultOnly", equalTo(false));

        endsIn(Duration.ofDays(-89));
        Response opened = openOrResult(token);

        opened.then().statusCode(200).body("resultOnly", equalTo(true));
        holder(opened).get("/api/v1/users/me").then().statusCode(403);
        String claims = opened.<String>path("accessToken").split("\\.", -1)[1];
        assertThat(Base64.getUrlDecoder().decode(claims))
                .asString()
                .contains("\"scope\":\"result\"");
        endsIn(Duration.ofDays(-91));
        openOrResult(token).then().statusCode(410);
    }

    @Test
    void itEndsWithTheMembershipAndDoesNotComeBack() {
        String token = token();

        ada.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);

        isEnded(token);
        assertThat(paths(ada)).isEmpty();
        ada.joins(space).then().statusCode(201);
        isClosed(token, "REVOKED");
        open(proposal, token()).then().statusCode(200);
    }

    @Test
    void itEndsWithSigningOutEverywhere() {
        String token = token();

        ada.asks().post("/api/v1/auth/logout-everywhere").then().statusCode(204);

        isEnded(token);
        open(proposal, token()).then().statusCode(200);
    }

    @Test
    void itEndsWithAChangeOfAddress() {
        String token = token();
        String other = Person.newHandle() + "@example.org";
        ada.sends(Map.of("email", other, "currentPassword", Person.PASSWORD))
                .put("/api/v1/users/me/email")
                .then()
                .statusCode(202);

        Mailbox.press(mailbox.path(other, LinkKind.CHANGE_ADDRESS)).then().statusCode(200);

        isEnded(token);
    }

    @Test
    void aSpaceCanRequireASignIn() {
        String token = token();

        owner.sends(Map.of("ballotLinks", false))
                .header("If-Match", "*")
                .patch("/api/v1/spaces/{id}", space)
                .then()
                .statusCode(200)
                .body("ballotLinks", equalTo(false));

        needsSignIn(token);
    }

    @Test
    void aSpaceThatAReleasedVersionStoresRequiresASignIn() {
        Sql.of("UPDATE space SET ballot_links = DEFAULT WHERE id = ?", space).update(primary);

        assertThat(paths(ada)).isEmpty();
    }

    @Test
    void anAccountWithASecondFactorHasToSignIn() {
        String token = token();

        AuthenticatorApp.of(ada);

        needsSignIn(token);
    }

    private void needsSignIn(String token) {
        open(proposal, token).then().statusCode(403).body("code", equalTo("full-sign-in-required"));
        assertThat(paths(ada)).isEmpty();
    }

    /** The link is refused, and all processes learn to refuse the access tokens that it gave. */
    private void isEnded(String token) {
        isClosed(token, "REVOKED");
        UUID link = mailbox.links(ada.email(), LinkKind.BALLOT).getFirst();
        internal.endedSessions(null).then().body("sessions", hasItem(link.toString()));
    }

    private void isClosed(String token, String state) {
        open(proposal, token).then().statusCode(410).body("state", equalTo(state));
    }

    private ObjectNode endsIn(Duration left) {
        return proposals.vote(
                proposal, space, owner.id(), "A title", Instant.EPOCH, Instant.now().plus(left));
    }

    private Map<String, String> paths(Person... people) {
        return internal.ballotLinks(space, proposal, Stream.of(people).map(Person::id).toList())
                .path("paths");
    }

    private String token() {
        String path = Objects.requireNonNull(paths(ada).get(ada.id().toString()));
        assertThat(path).startsWith("/p/" + proposal + "/ballot#");
        return path.substring(path.indexOf('#') + 1);
    }

    private static Response open(UUID proposal, String token) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("proposalId", proposal, "token", token))
                .post("/api/v1/ballot-links");
    }

    private Response openOrResult(String token) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("proposalId", proposal, "token", token, "orResult", true))
                .post("/api/v1/ballot-links");
    }

    private static RequestSpecification holder(Response opened) {
        return given().header("Authorization", "Bearer " + opened.<String>path("accessToken"));
    }
}
