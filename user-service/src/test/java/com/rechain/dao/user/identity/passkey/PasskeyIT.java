package com.rechain.dao.user.identity.passkey;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.SoftAuthenticator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** People register passkeys, name them and remove them. */
@QuarkusTest
class PasskeyIT {
    private static final String PASSKEYS = "/api/v1/auth/passkeys";
    private static final String OPTIONS = "/api/v1/auth/passkey-options";

    @Inject Primary primary;

    @Test
    void theOptionsAreInTheFormThatBrowsersRead() {
        Person ada = Person.create();

        ada.asks()
                .post(OPTIONS)
                .then()
                .statusCode(200)
                .header("Cache-Control", equalTo("no-store"))
                .body("rp.id", equalTo("dao.example"))
                .body("rp.name", equalTo("Harbour & Sons"))
                .body("user.name", equalTo(ada.handle()))
                .body("challenge", notNullValue())
                .body("pubKeyCredParams.alg", contains(-7, -8, -257))
                .body("authenticatorSelection.residentKey", equalTo("required"))
                .body("authenticatorSelection.userVerification", equalTo("required"))
                .body("excludeCredentials", hasSize(0));
    }

    @Test
    void aRegisteredPasskeyIsListedRenamedAndRemoved() {
        Person ada = Person.create();

        Response added = new SoftAuthenticator().registers(ada);

        added.then()
                .statusCode(201)
                .body("passkey.name", equalTo("My phone"))
                .body("recoveryCodes", hasSize(10));
        String id = added.path("passkey.id");
        ada.asks()
                .get(PASSKEYS)
                .then()
                .body("items.id", contains(id))
                .body("items[0].lastUsedAt", nullValue());
        ada.asks().post(OPTIONS).then().body("excludeCredentials", hasSize(1));
        ada.sends(Map.of("name", "My old phone"))
                .put(PASSKEYS + "/{id}", id)
                .then()
                .statusCode(200)
                .body("name", equalTo("My old phone"));

        ada.asks().delete(PASSKEYS + "/{id}", id).then().statusCode(204);

        ada.asks().get(PASSKEYS).then().body("items", hasSize(0));
        ada.asks().delete(PASSKEYS + "/{id}", id).then().statusCode(404);
        // Without a second factor, the password is enough again.
        Person.signIn(ada.email(), PASSWORD, Person.anAddress()).then().statusCode(200);
    }

    @Test
    void recoveryCodesComeWithTheFirstPasskeyOnly() {
        Person ada = Person.create();
        SoftAuthenticator.of(ada);

        new SoftAuthenticator()
                .registers(ada)
                .then()
                .statusCode(201)
                .body("recoveryCodes", hasSize(0));
    }

    @Test
    void aRequestThatIsSentAgainAddsNoSecondPasskey() {
        Person ada = Person.create();
        Map<String, Object> credential = new SoftAuthenticator().creates(ada.asks().post(OPTIONS));
        String id = adds(ada, credential).path("passkey.id");

        adds(ada, credential).then().statusCode(201).body("passkey.id", equalTo(id));

        ada.asks().get(PASSKEYS).then().body("items.id", contains(id));
        refused(adds(Person.create(), credential));
    }

    @Test
    void onlyItsHolderChangesAPasskey() {
        Person ada = Person.create();
        Person charles = Person.create();
        String id = new SoftAuthenticator().registers(ada).path("passkey.id");

        charles.sends(Map.of("name", "Mine")).put(PASSKEYS + "/{id}", id).then().statusCode(404);
        charles.asks().delete(PASSKEYS + "/{id}", id).then().statusCode(404);
        ada.asks().get(PASSKEYS).then().body("items.name", contains("My phone"));
    }

    @Test
    void aPasskeyOfAnotherSiteOrAccountIsRefused() {
        Person ada = Person.create();
        Person charles = Person.create();
        SoftAuthenticator elsewhere = new SoftAuthenticator();
        elsewhere.visits("https://dao.example.net");
        SoftAuthenticator unverified = new SoftAuthenticator();
        unverified.skipsVerification();

        refused(elsewhere.registers(ada));
        refused(unverified.registers(ada));
        Map<String, Object> ofCharles =
                new SoftAuthenticator().creates(charles.asks().post(OPTIONS));
        refused(adds(ada, ofCharles));

        ada.asks().get(PASSKEYS).then().body("items", hasSize(0));
    }

    @Test
    void aChallengeRegistersOnePasskeyAndAPasskeyHasOneAccount() {
        Person ada = Person.create();
        Person charles = Person.create();
        SoftAuthenticator authenticator = new SoftAuthenticator();
        Response options = ada.asks().post(OPTIONS);
        adds(ada, authenticator.creates(options)).then().statusCode(201);

        refused(adds(ada, new SoftAuthenticator().creates(options)));
        authenticator
                .registers(charles)
                .then()
                .statusCode(409)
                .body("code", equalTo("passkey-taken"));
    }

    @Test
    void whatIsNotACredentialIsRefused() {
        Person ada = Person.create();
        Map<String, Object> credential = new SoftAuthenticator().creates(ada.asks().post(OPTIONS));
        Map<?, ?> good = (Map<?, ?>) credential.get("response");

        for (Object bad : new Object[] {"", "AAAA", "o2Nm", "not base64!", "A"}) {
            Map<String, Object> response =
                    Map.of("clientDataJSON", good.get("clientDataJSON"), "attestationObject", bad);
            adds(ada, Map.of("response", response)).then().statusCode(400);
            response =
                    Map.of(
                            "clientDataJSON",
                            bad,
                            "attestationObject",
                            good.get("attestationObject"));
            adds(ada, Map.of("response", response)).then().statusCode(400);
        }
        adds(ada, Map.of()).then().statusCode(400);
    }

    @Test
    void changesNeedARecentSignInOrThePassword() {
        Person ada = Person.create();
        String id = new SoftAuthenticator().registers(ada).path("passkey.id");
        Sql.of("UPDATE session SET created_at = ? WHERE account_id = ?")
                .with(Instant.now().minusSeconds(3_600), ada.id())
                .update(primary);

        for (Response response :
                new Response[] {
                    ada.asks().post(OPTIONS),
                    ada.asks().delete(PASSKEYS + "/{id}", id),
                    ada.asks().post("/api/v1/auth/second-factors/authenticator-app"),
                    ada.asks().delete("/api/v1/auth/second-factors/authenticator-app"),
                    ada.asks().post("/api/v1/auth/second-factors/recovery-codes")
                }) {
            response.then().statusCode(403).body("code", equalTo("recent-sign-in-required"));
        }
        confirms(ada, "not the difference engine")
                .then()
                .statusCode(403)
                .body("code", equalTo("wrong-password"));
        ada.asks().delete(PASSKEYS + "/{id}", id).then().statusCode(403);

        confirms(ada, PASSWORD).then().statusCode(204);

        ada.asks().delete(PASSKEYS + "/{id}", id).then().statusCode(204);
    }

    @Test
    void closingTheAccountRemovesItsFactors() {
        Person ada = Person.create();
        SoftAuthenticator.of(ada);

        ada.asks().delete("/api/v1/users/me").then().statusCode(204);

        for (String table : new String[] {"passkey", "totp", "recovery_code"}) {
            boolean left =
                    Sql.of("SELECT 1 FROM " + table + " WHERE account_id = ?", ada.id())
                            .exists(primary);
            assertThat(left).as(table).isFalse();
        }
    }

    private static Response adds(Person person, Map<String, Object> credential) {
        return person.sends(Map.of("name", "My phone", "credential", credential)).post(PASSKEYS);
    }

    private static void refused(Response response) {
        response.then().statusCode(400).body("errors[0].field", equalTo("credential"));
    }

    private static Response confirms(Person person, String password) {
        return person.sends(Map.of("currentPassword", password))
                .post("/api/v1/auth/confirm-password");
    }
}
