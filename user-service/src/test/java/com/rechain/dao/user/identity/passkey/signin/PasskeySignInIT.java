package com.rechain.dao.user.identity.passkey.signin;

import static com.rechain.dao.user.support.Person.COOKIE;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.SoftAuthenticator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** People sign in with a passkey, without a name and a password. */
@QuarkusTest
class PasskeySignInIT {
    private static final String SIGN_IN = "/api/v1/auth/login/passkey";

    @Inject MovableClock clock;

    @Test
    void aPasskeyIsEnoughToSignIn() {
        Person ada = Person.create();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);

        Response signedIn = signsIn(passkey.signs(options()));

        signedIn.then()
                .statusCode(200)
                .header("Cache-Control", equalTo("no-store"))
                .cookie(COOKIE, notNullValue())
                .body("user.id", equalTo(ada.id().toString()));
        given().header("Authorization", "Bearer " + signedIn.path("accessToken"))
                .get("/api/v1/auth/passkeys")
                .then()
                .statusCode(200)
                .body("items[0].lastUsedAt", notNullValue());
    }

    @Test
    void theOptionsTellNothingAboutAccounts() {
        SoftAuthenticator.of(Person.create());

        Response options = options();

        options.then()
                .header("Cache-Control", equalTo("no-store"))
                .body("allowCredentials", hasSize(0))
                .body("userVerification", equalTo("required"));
        Map<String, Object> first = options.jsonPath().getMap("");
        Map<String, Object> second = options().jsonPath().getMap("");
        assertThat(first.remove("challenge")).isNotEqualTo(second.remove("challenge"));
        assertThat(first).isEqualTo(second);
    }

    @Test
    void aChallengeWorksOnce() {
        SoftAuthenticator passkey = SoftAuthenticator.of(Person.create());
        Response options = options();
        Map<String, Object> signed = passkey.signs(options);
        signsIn(signed).then().statusCode(200);

        refused(signed);
        refused(passkey.signs(options));
        signsIn(passkey.signs(options())).then().statusCode(200);
    }

    @Test
    void aChallengeExpires() {
        SoftAuthenticator passkey = SoftAuthenticator.of(Person.create());
        Map<String, Object> signed = passkey.signs(options());
        clock.stopAt(clock.instant().plus(Duration.ofMinutes(11)));

        refused(signed);
    }

    @Test
    void aChallengeThatWasNotGivenForSigningInIsRefused() {
        Person ada = Person.create();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        Response others = ada.asks().post("/api/v1/auth/passkey-options");

        refused(passkey.signs(others.path("challenge"), "dao.example"));
        refused(passkey.signs("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "dao.example"));
    }

    @Test
    void aPageOfAnotherSiteGetsNoSession() {
        SoftAuthenticator passkey = SoftAuthenticator.of(Person.create());
        passkey.visits("https://dao.example.net");

        refused(passkey.signs(options()));
        passkey.visits(SoftAuthenticator.ORIGIN);
        refused(passkey.signs(options().path("challenge"), "dao.example.net"));
    }

    @Test
    void aCopyOfAnAuthenticatorIsNoticedByItsCounter() {
        SoftAuthenticator passkey = SoftAuthenticator.of(Person.create());
        passkey.countsFrom(41);
        signsIn(passkey.signs(options())).then().statusCode(200);

        passkey.countsFrom(41);
        refused(passkey.signs(options()));
        passkey.countsFrom(7);
        refused(passkey.signs(options()));

        passkey.countsFrom(42);
        signsIn(passkey.signs(options())).then().statusCode(200);
    }

    @Test
    void anAuthenticatorThatDoesNotCountIsAccepted() {
        SoftAuthenticator passkey = SoftAuthenticator.of(Person.create());

        for (int i = 0; i < 2; i++) {
            passkey.countsFrom(-1);
            signsIn(passkey.signs(options())).then().statusCode(200);
        }
    }

    @Test
    void anAuthenticatorThatDoesNotVerifyItsHolderIsNotEnough() {
        SoftAuthenticator passkey = SoftAuthenticator.of(Person.create());
        passkey.skipsVerification();

        refused(passkey.signs(options()));
    }

    @Test
    void unknownAndRemovedPasskeysGetTheSameResponse() {
        Person ada = Person.create();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        String id = ada.asks().get("/api/v1/auth/passkeys").path("items[0].id");
        ada.asks().delete("/api/v1/auth/passkeys/{id}", id).then().statusCode(204);

        refused(passkey.signs(options()));
        refused(new SoftAuthenticator().signs(options()));
    }

    @Test
    void aSuspendedPersonIsTold() {
        Person ada = Person.create();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        new InternalApi().suspend(ada.id(), "spam").then().statusCode(204);

        signsIn(passkey.signs(options()))
                .then()
                .statusCode(403)
                .body("code", equalTo("account-suspended"));
    }

    private static Response options() {
        Response options = given().post(SIGN_IN + "/options");
        options.then().statusCode(200);
        return options;
    }

    private static Response signsIn(Map<String, Object> signed) {
        return given().contentType(ContentType.JSON).body(signed).post(SIGN_IN);
    }

    private static void refused(Map<String, Object> signed) {
        signsIn(signed).then().statusCode(401).body("code", equalTo("invalid-passkey"));
    }
}
