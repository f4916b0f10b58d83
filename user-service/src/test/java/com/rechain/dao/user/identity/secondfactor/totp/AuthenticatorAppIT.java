package com.rechain.dao.user.identity.secondfactor.totp;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.AuthenticatorApp;
import com.rechain.dao.user.support.signin.PendingSignIn;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** People set up an authenticator app, replace it and remove it. */
@QuarkusTest
class AuthenticatorAppIT {
    private static final String FACTORS = "/api/v1/auth/second-factors";
    private static final String APP = FACTORS + "/authenticator-app";

    @Inject Primary primary;
    @Inject MovableClock clock;

    @Test
    void anAppCountsOnceItsFirstCodeWasEntered() {
        Person ada = Person.create();
        Response begun = ada.asks().post(APP);
        begun.then()
                .statusCode(200)
                .header("Cache-Control", equalTo("no-store"))
                .body("uri", startsWith("otpauth://totp/dao.example:" + ada.handle() + "?secret="));
        AuthenticatorApp app = new AuthenticatorApp(begun.path("secret"), List.of());
        ada.asks().get(FACTORS).then().body("authenticatorApp", equalTo(false));
        Person.signIn(ada.email(), PASSWORD, Person.anAddress()).then().statusCode(200);
        confirms(ada, app.wrongCode())
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("code"));

        confirms(ada, app.code(0)).then().statusCode(200).body("recoveryCodes", hasSize(10));

        ada.asks()
                .get(FACTORS)
                .then()
                .body("authenticatorApp", equalTo(true))
                .body("recoveryCodesLeft", equalTo(10))
                .body("passkeys", equalTo(0));
        PendingSignIn.of(ada).with("code", app.code(1)).then().statusCode(200);
        confirms(ada, app.wrongCode()).then().statusCode(400);
    }

    @Test
    void aConfirmationThatIsSentAgainIsNoWrongCode() {
        Person ada = Person.create();
        Response begun = ada.asks().post(APP);
        String code = new AuthenticatorApp(begun.path("secret"), List.of()).code(0);
        confirms(ada, code).then().statusCode(200).body("recoveryCodes", hasSize(10));

        confirms(ada, code).then().statusCode(200).body("recoveryCodes", hasSize(0));

        ada.asks()
                .get(FACTORS)
                .then()
                .body("authenticatorApp", equalTo(true))
                .body("recoveryCodesLeft", equalTo(10));
        ada.asks().post(APP).then().statusCode(200);
        confirms(ada, code).then().statusCode(400); // another app waits for its code
    }

    @Test
    void aNewAppReplacesTheOldOneWhenItIsConfirmed() {
        Person ada = Person.create();
        AuthenticatorApp old = AuthenticatorApp.of(ada);
        ada.asks().post(APP).then().statusCode(200);
        PendingSignIn.of(ada).with("code", old.code(1)).then().statusCode(200);

        AuthenticatorApp next = AuthenticatorApp.of(ada);

        assertThat(next.recoveryCodes()).isEmpty(); // the old ones still work
        PendingSignIn.of(ada).with("code", next.code(1)).then().statusCode(200);
        PendingSignIn.of(ada).with("code", old.code(1)).then().statusCode(401);
    }

    @Test
    void anAppThatWasNotConfirmedInTimeIsForgotten() {
        Person ada = Person.create();
        Response begun = ada.asks().post(APP);
        AuthenticatorApp app = new AuthenticatorApp(begun.path("secret"), List.of());
        Sql.of("UPDATE totp SET created_at = ? WHERE account_id = ?")
                .with(clock.instant().minus(Duration.ofMinutes(16)), ada.id())
                .update(primary);

        confirms(ada, app.code(0)).then().statusCode(400);
    }

    @Test
    void withoutAnAppThePasswordIsEnoughAgain() {
        Person ada = Person.create();
        AuthenticatorApp.of(ada);

        ada.asks().delete(APP).then().statusCode(204);

        ada.asks().delete(APP).then().statusCode(404);
        ada.asks().get(FACTORS).then().body("recoveryCodesLeft", equalTo(0));
        Person.signIn(ada.email(), PASSWORD, Person.anAddress()).then().statusCode(200);
    }

    @Test
    void theSecretIsNotStoredAsItIs() {
        Person ada = Person.create();
        AuthenticatorApp app = AuthenticatorApp.of(ada);

        byte[] stored =
                Sql.of("SELECT secret FROM totp WHERE account_id = ?", ada.id())
                        .first(primary, row -> row.getBytes(1))
                        .orElseThrow();

        assertThat(new BigInteger(1, stored).toString(16))
                .doesNotContain(new BigInteger(1, app.key()).toString(16));
    }

    private static Response confirms(Person person, String code) {
        return person.sends(Map.of("code", code)).post(APP + "/confirmation");
    }
}
