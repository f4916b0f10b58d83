package com.rechain.dao.user.identity.twostep;

import static com.rechain.dao.user.support.Person.COOKIE;
import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.AuthenticatorApp;
import com.rechain.dao.user.support.signin.PendingSignIn;
import com.rechain.dao.user.support.signin.SoftAuthenticator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** After the password, people with a second factor have to show it. */
@QuarkusTest
class SecondFactorIT {
    private static final String NEXT = "notes upon the memoir by Menabrea";

    @Inject Primary primary;
    @Inject MovableClock clock;

    @Test
    void thePasswordAloneGivesNoSession() {
        Person ada = Person.create();
        AuthenticatorApp.of(ada);

        Response answer = Person.signIn(ada.email(), PASSWORD, Person.anAddress());

        answer.then()
                .statusCode(401)
                .contentType("application/problem+json")
                .body("code", equalTo("second-factor-required"))
                .body("ticket", notNullValue())
                .body("methods", contains("AUTHENTICATOR_APP", "RECOVERY_CODE"))
                .body("passkeyOptions", nullValue())
                .body("accessToken", nullValue());
        assertThat(answer.cookie(COOKIE)).isNull();
        // Who does not know the password does not learn of the second factor.
        Person.signIn(ada.email(), NEXT, Person.anAddress())
                .then()
                .body("code", equalTo("invalid-credentials"));
    }

    @Test
    void aCodeOfTheAppCompletesTheSignInOnce() {
        Person ada = Person.create();
        AuthenticatorApp app = AuthenticatorApp.of(ada);
        String code = app.code(1);

        PendingSignIn step = PendingSignIn.of(ada);
        refused(step.with("code", app.wrongCode()));
        step.with("code", code)
                .then()
                .statusCode(200)
                .cookie(COOKIE, notNullValue())
                .body("user.id", equalTo(ada.id().toString()));

        expired(step.with("code", code));
        refused(PendingSignIn.of(ada).with("code", code));
    }

    @Test
    void aPasskeyCompletesTheSignInWithoutVerifyingItsHolder() {
        Person ada = Person.create();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        passkey.skipsVerification();
        PendingSignIn step = PendingSignIn.of(ada);
        step.asked()
                .then()
                .body("methods", contains("PASSKEY", "RECOVERY_CODE"))
                .body("passkeyOptions.allowCredentials", hasSize(1));

        step.with(passkey).then().statusCode(200);
    }

    @Test
    void thePasskeyOfAnotherPersonOrTicketIsRefused() {
        Person ada = Person.create();
        SoftAuthenticator own = SoftAuthenticator.of(ada);
        SoftAuthenticator other = SoftAuthenticator.of(Person.create());
        PendingSignIn step = PendingSignIn.of(ada);

        refused(step.with(other));
        refused(
                step.with(
                        "credential",
                        own.signs(
                                PendingSignIn.of(ada).asked().path("passkeyOptions.challenge"),
                                "dao.example")));
        step.with(own).then().statusCode(200);
    }

    @Test
    void aTicketExpiresAndEndsWithItsPassword() {
        Person ada = Person.create();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        PendingSignIn old = PendingSignIn.of(ada);
        ada.sends(Map.of("currentPassword", PASSWORD, "newPassword", NEXT))
                .post("/api/v1/auth/change-password")
                .then()
                .statusCode(204);
        expired(old.with(passkey));

        PendingSignIn late = PendingSignIn.of(ada, NEXT);
        clock.stopAt(clock.instant().plus(Duration.ofMinutes(11)));
        expired(late.with(passkey));
    }

    @Test
    void guessingIsLimitedThoughThePasswordIsRight() {
        Person ada = Person.create();
        AuthenticatorApp app = AuthenticatorApp.of(ada);
        String wrong = app.wrongCode();
        PendingSignIn step = PendingSignIn.of(ada);
        for (int i = 0; i < 10; i++) {
            refused(step.with("code", wrong));
        }

        // The right password does not give more attempts.
        Person.signIn(ada.email(), PASSWORD, step.address()).then().statusCode(401);
        step.with("code", wrong)
                .then()
                .statusCode(429)
                .header("Retry-After", notNullValue())
                .body("code", equalTo("too-many-requests"));
    }

    @Test
    void afterAHundredWrongCodesInARowTheAppIsNotAskedAnyMore() {
        Person ada = Person.create();
        AuthenticatorApp app = AuthenticatorApp.of(ada);
        Sql.of("UPDATE totp SET failures = 100 WHERE account_id = ?", ada.id()).update(primary);

        refused(PendingSignIn.of(ada).with("code", app.code(1)));

        // Another factor shows that it was not the holder.
        PendingSignIn.of(ada)
                .with("recoveryCode", app.recoveryCodes().getFirst())
                .then()
                .statusCode(200);
        PendingSignIn.of(ada).with("code", app.code(1)).then().statusCode(200);
    }

    @Test
    void theRequestNeedsOneFactorAndATicket() {
        Person ada = Person.create();
        AuthenticatorApp app = AuthenticatorApp.of(ada);
        PendingSignIn step = PendingSignIn.of(ada);

        ada.sends(Map.of("ticket", step.asked().<String>path("ticket")))
                .post("/api/v1/auth/login/second-factor")
                .then()
                .statusCode(400);
        ada.sends(
                        Map.of(
                                "ticket",
                                step.asked().<String>path("ticket"),
                                "code",
                                app.code(1),
                                "recoveryCode",
                                app.recoveryCodes().getFirst()))
                .post("/api/v1/auth/login/second-factor")
                .then()
                .statusCode(400);
        expired(
                ada.sends(Map.of("ticket", "nonsense", "code", app.code(1)))
                        .post("/api/v1/auth/login/second-factor"));
    }

    private static void refused(Response response) {
        response.then().statusCode(401).body("code", equalTo("invalid-second-factor"));
    }

    private static void expired(Response response) {
        response.then().statusCode(401).body("code", equalTo("sign-in-expired"));
    }
}
