package com.rechain.dao.user.spaces.voting.electorate.invitee;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;

/** A new space, and the requests that invite people to it. */
abstract class InviteesFixture {
    static final String SIZE = "/api/v1/spaces/{id}/electorate";

    BackingServices backing;

    @Inject Primary primary;
    @Inject Clock clock;
    @Inject Mailbox mailbox;

    Person owner;
    Person ada;
    UUID space;

    @BeforeEach
    void anOwnerFoundsASpace() {
        owner = Person.create();
        ada = Person.create();
        space = owner.founds("PUBLIC");
    }

    List<String> names(UUID spaceId, Map<String, ?> ids) {
        return fresh(internal())
                .contentType(ContentType.JSON)
                .body(ids)
                .post("/internal/v1/spaces/{id}/names", spaceId)
                .path("name");
    }

    ValidatableResponse correct(String invitation, String email) {
        return owner.sends(Map.of("email", email))
                .post("/api/v1/spaces/{id}/invitations/{one}/correct", space, invitation)
                .then();
    }

    void revoke(String invitation) {
        owner.asks()
                .delete("/api/v1/spaces/{id}/invitations/{one}", space, invitation)
                .then()
                .statusCode(204);
    }

    ValidatableResponse contact(String invitation) {
        return internal()
                .contentType(ContentType.JSON)
                .body(Map.of("ids", List.of(invitation)))
                .post("/internal/v1/spaces/{id}/invitees/contacts", space)
                .then()
                .statusCode(200)
                .rootPath("[0]");
    }

    String invite(Map<String, ?> whom) {
        return owner.sends(whom)
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    static void answer(Person person, String invitation, String answer) {
        assertThat(
                        person.asks()
                                .post("/api/v1/users/me/invitations/{id}/" + answer, invitation)
                                .statusCode())
                .isBetween(200, 204);
    }

    static String anAddress() {
        return Person.newHandle() + "@example.org";
    }

    /** The time of the service, which follows that of the database. */
    Instant now() {
        return clock.instant();
    }

    Response invitees(Instant at) {
        return internal()
                .queryParam("at", at.toString())
                .get("/internal/v1/spaces/{id}/invitees", space);
    }

    Response acceptances(Instant since) {
        return internal()
                .queryParam("since", since.toString())
                .get("/internal/v1/spaces/{id}/invitees/acceptances", space);
    }

    Response memberships(Person person) {
        return internal().queryParam("userId", person.id()).get("/internal/v1/memberships");
    }

    RequestSpecification internal() {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"));
    }
}
