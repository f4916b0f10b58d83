package com.rechain.dao.user.identity.credential.method;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.ProviderStub;
import com.rechain.dao.user.support.signin.ProviderStubResource;
import com.rechain.dao.user.support.signin.ProviderVisit;
import com.rechain.dao.user.support.signin.SoftAuthenticator;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People can remove what they sign in with, as long as something else is left. */
@QuarkusTest
@WithTestResource(ProviderStubResource.class)
class LastSignInMethodIT {
    private static final String IDENTITIES = "/api/v1/users/me/identities";
    private static final String PASSKEYS = "/api/v1/auth/passkeys";

    ProviderStub provider;
    @Inject Primary primary;
    @Inject Mailbox mailbox;
    private final InternalApi internal = new InternalApi();

    @Test
    void aPasskeyIsEnoughWithoutTheIdentity() {
        Person ada = comesFromTheProvider();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);

        removes(ada, IDENTITIES).then().statusCode(204);

        refused(removes(ada, PASSKEYS));
        signsIn(passkey).then().statusCode(200).body("user.id", equalTo(ada.id().toString()));
    }

    @Test
    void anIdentityIsEnoughWithoutThePasskey() {
        Person ada = comesFromTheProvider();
        SoftAuthenticator.of(ada);

        removes(ada, PASSKEYS).then().statusCode(204);

        refused(removes(ada, IDENTITIES));
    }

    @Test
    void anIdentityAtAProviderThatIsNotConfiguredAnyMoreIsNotEnough() {
        Person ada = comesFromTheProvider();
        SoftAuthenticator.of(ada);
        Sql.of("UPDATE linked_identity SET issuer = ? WHERE account_id = ?")
                .with("https://old.example.org", ada.id())
                .update(primary);

        refused(removes(ada, PASSKEYS));
        removes(ada, IDENTITIES).then().statusCode(204);
    }

    @Test
    void operatorsCannotRemoveTheLastWayToSignInEither() {
        Person ada = comesFromTheProvider();
        SoftAuthenticator.of(ada);
        removes(ada, IDENTITIES).then().statusCode(204);

        refused(internal.removeSecondFactors(ada.id()));

        choosesAPassword(ada);
        internal.removeSecondFactors(ada.id()).then().statusCode(204);
        Person.signIn(ada.email(), PASSWORD, Person.anAddress()).then().statusCode(200);
    }

    /** A new person, who has no password. */
    private Person comesFromTheProvider() {
        Response signedIn = ProviderVisit.of(provider, ProviderVisit.newPerson()).finish();
        signedIn.then().statusCode(200);
        return new Person(
                UUID.fromString(signedIn.path("user.id")),
                signedIn.path("user.handle"),
                signedIn.path("user.email"),
                signedIn.path("accessToken"),
                signedIn.cookie(Person.COOKIE),
                Person.anAddress());
    }

    /** Removes the only item of a list. */
    private static Response removes(Person person, String list) {
        String id = person.asks().get(list).path("items[0].id");
        return person.asks().delete(list + "/{id}", id);
    }

    private static void refused(Response response) {
        response.then().statusCode(409).body("code", equalTo("last-sign-in-method"));
    }

    private static Response signsIn(SoftAuthenticator passkey) {
        Response options = given().post("/api/v1/auth/login/passkey/options");
        return given().contentType(ContentType.JSON)
                .body(passkey.signs(options))
                .post("/api/v1/auth/login/passkey");
    }

    private void choosesAPassword(Person person) {
        given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", person.address())
                .body(Map.of("email", person.email()))
                .post("/api/v1/auth/forgot-password")
                .then()
                .statusCode(202);
        given().contentType(ContentType.URLENC)
                .formParam("password", PASSWORD)
                .post(mailbox.path(person.email(), LinkKind.RESET_PASSWORD))
                .then()
                .statusCode(200);
    }
}
