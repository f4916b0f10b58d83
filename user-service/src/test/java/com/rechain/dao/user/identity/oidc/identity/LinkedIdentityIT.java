package com.rechain.dao.user.identity.oidc.identity;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static com.rechain.dao.user.support.signin.ProviderVisit.newPerson;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.RequestedMails;
import com.rechain.dao.user.support.signin.ProviderStub;
import com.rechain.dao.user.support.signin.ProviderStubResource;
import com.rechain.dao.user.support.signin.ProviderVisit;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** People add identities at the provider to their account, and remove them. */
@QuarkusTest
@WithTestResource(ProviderStubResource.class)
class LinkedIdentityIT {
    private static final String IDENTITIES = "/api/v1/users/me/identities";

    BackingServices backing;
    ProviderStub provider;
    @Inject Mailbox mailbox;

    @Test
    void anAddedIdentityOpensTheAccount() {
        Person ada = Person.create();
        Map<String, Object> claims = newPerson();

        ProviderVisit.of(provider, claims)
                .link(ada, PASSWORD)
                .then()
                .statusCode(201)
                .header("Location", notNullValue())
                .body("label", equalTo(claims.get("email")));

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.id", equalTo(ada.id().toString()))
                .body("user.email", equalTo(ada.email()));
        ada.asks()
                .get(IDENTITIES)
                .then()
                .statusCode(200)
                .body("items", hasSize(1))
                .body("items[0].lastUsedAt", notNullValue());
    }

    @Test
    void addingAnIdentityNeedsThePasswordAndTheBrowserOfTheSignIn() {
        Person ada = Person.create();
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());

        visit.link(ada, "something else entirely")
                .then()
                .statusCode(403)
                .body("code", equalTo("wrong-password"));
        new ProviderVisit("none", visit.code(), visit.state())
                .link(ada, PASSWORD)
                .then()
                .statusCode(410)
                .body("code", equalTo("sign-in-closed"));

        ada.asks().get(IDENTITIES).then().body("items", hasSize(0));
    }

    @Test
    void anIdentityBelongsToOneAccount() {
        Map<String, Object> claims = newPerson();
        Person ada = Person.create();
        ProviderVisit.of(provider, claims).link(ada, PASSWORD).then().statusCode(201);

        ProviderVisit.of(provider, claims)
                .link(Person.create(), PASSWORD)
                .then()
                .statusCode(409)
                .body("code", equalTo("identity-taken"));

        // Adding it again changes nothing.
        ProviderVisit.of(provider, claims).link(ada, PASSWORD).then().statusCode(201);
        ada.asks().get(IDENTITIES).then().body("items", hasSize(1));
    }

    @Test
    void theHolderIsToldOfEachAddedAndRemovedIdentity() {
        Person ada = Person.create();
        mailbox.confirms(ada);
        Map<String, Object> claims = newPerson();

        String id = ProviderVisit.of(provider, claims).link(ada, PASSWORD).path("id");
        ProviderVisit.of(provider, claims).link(ada, PASSWORD).then().statusCode(201);
        ada.asks().delete(IDENTITIES + "/" + id).then().statusCode(204);

        assertThat(new RequestedMails(backing).await(ada, "IDENTITY_REMOVED"))
                .containsOnlyOnce("IDENTITY_ADDED", "IDENTITY_REMOVED");
    }

    @Test
    void theLastWayToSignInCannotBeRemoved() {
        Map<String, Object> claims = newPerson();
        Response signedIn = ProviderVisit.of(provider, claims).finish();
        String email = signedIn.path("user.email");
        String id = as(signedIn).get(IDENTITIES).path("items[0].id");

        as(signedIn)
                .delete(IDENTITIES + "/" + id)
                .then()
                .statusCode(409)
                .body("code", equalTo("last-sign-in-method"));

        setsPassword(email);
        Response again = Person.signIn(email, PASSWORD, Person.anAddress());
        as(again).delete(IDENTITIES + "/" + id).then().statusCode(204);
        as(again).delete(IDENTITIES + "/" + id).then().statusCode(404);
        Person.signIn(email, PASSWORD, Person.anAddress()).then().statusCode(200);
    }

    @Test
    void onlyTheirHolderRemovesIdentities() {
        Person ada = Person.create();
        String id =
                ProviderVisit.of(provider, newPerson())
                        .link(ada, PASSWORD)
                        .then()
                        .extract()
                        .path("id");

        Person.create().asks().delete(IDENTITIES + "/" + id).then().statusCode(404);

        ada.asks().get(IDENTITIES).then().body("items", hasSize(1));
    }

    /** A stranger who knew the old password may have added them. */
    @Test
    void aNewPasswordByMailRemovesTheIdentitiesThatWereAdded() {
        Person ada = Person.create();
        mailbox.confirms(ada);
        Map<String, Object> claims = newPerson();
        ProviderVisit.of(provider, claims).link(ada, PASSWORD).then().statusCode(201);

        setsPassword(ada.email());

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.id", not(equalTo(ada.id().toString())));
    }

    private void setsPassword(String email) {
        given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", Person.anAddress())
                .body(Map.of("email", email))
                .post("/api/v1/auth/forgot-password")
                .then()
                .statusCode(202);
        given().contentType(ContentType.URLENC)
                .formParam("password", PASSWORD)
                .post(mailbox.path(email, LinkKind.RESET_PASSWORD))
                .then()
                .statusCode(200);
    }

    private static RequestSpecification as(Response signedIn) {
        return given().header("Authorization", "Bearer " + signedIn.path("accessToken"));
    }
}
