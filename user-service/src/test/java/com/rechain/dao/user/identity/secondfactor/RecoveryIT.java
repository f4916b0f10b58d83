package com.rechain.dao.user.identity.secondfactor;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.AuthenticatorApp;
import com.rechain.dao.user.support.signin.PendingSignIn;
import com.rechain.dao.user.support.signin.SoftAuthenticator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How people who have lost a second factor get in again, and how others do not. */
@QuarkusTest
class RecoveryIT {
    private static final String CODES = "/api/v1/auth/second-factors/recovery-codes";
    private static final String NEXT = "notes upon the memoir by Menabrea";

    BackingServices backing;
    @Inject Primary primary;
    @Inject Mailbox mailbox;
    private final InternalApi internal = new InternalApi();

    @Test
    void eachRecoveryCodeWorksOnceAndItsHolderIsTold() {
        Person ada = mailbox.aConfirmedPerson();
        List<String> codes = AuthenticatorApp.of(ada).recoveryCodes();
        assertThat(codes).doesNotHaveDuplicates();

        PendingSignIn.of(ada)
                .with("recoveryCode", codes.get(3).toUpperCase(Locale.ROOT))
                .then()
                .statusCode(200);
        assertThat(mail(ada, "RECOVERY_CODE_USED")).contains("\"left\":\"9\"");

        PendingSignIn.of(ada)
                .with("recoveryCode", codes.get(3))
                .then()
                .statusCode(401)
                .body("code", equalTo("invalid-second-factor"));
        PendingSignIn.of(ada).with("recoveryCode", codes.get(4)).then().statusCode(200);
        ada.asks().get("/api/v1/auth/second-factors").then().body("recoveryCodesLeft", equalTo(8));
        assertThat(mail(ada, "AUTHENTICATOR_APP_ADDED")).contains("\"linkId\":null");
    }

    @Test
    void newCodesReplaceTheOldOnes() {
        Person ada = Person.create();
        ada.asks().post(CODES).then().statusCode(409).body("code", equalTo("no-second-factor"));
        List<String> old = AuthenticatorApp.of(ada).recoveryCodes();

        Response replaced = ada.asks().post(CODES);

        replaced.then()
                .statusCode(200)
                .header("Cache-Control", equalTo("no-store"))
                .body("recoveryCodes", hasSize(10));
        PendingSignIn step = PendingSignIn.of(ada);
        step.with("recoveryCode", old.getFirst()).then().statusCode(401);
        step.with("recoveryCode", replaced.path("recoveryCodes[0]")).then().statusCode(200);
    }

    @Test
    void aForgottenPasswordDoesNotGoAroundTheSecondFactor() {
        Person ada = mailbox.aConfirmedPerson();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", ada.address())
                .body(Map.of("email", ada.email()))
                .post("/api/v1/auth/forgot-password")
                .then()
                .statusCode(202);
        chooses(mailbox.path(ada.email(), LinkKind.RESET_PASSWORD));

        Person.signIn(ada.email(), NEXT, Person.anAddress())
                .then()
                .statusCode(401)
                .body("code", equalTo("second-factor-required"));

        PendingSignIn.of(ada, NEXT).with(passkey).then().statusCode(200);
    }

    @Test
    void operatorsHelpWhoHasLostEverything() {
        Person ada = mailbox.aConfirmedPerson();
        SoftAuthenticator.of(ada);
        AuthenticatorApp.of(ada);

        internal.removeSecondFactors(ada.id()).then().statusCode(204);

        Person.signIn(ada.email(), PASSWORD, Person.anAddress()).then().statusCode(200);
        ada.asks().get("/api/v1/auth/passkeys").then().body("items", hasSize(0));
        assertThat(mail(ada, "SECOND_FACTOR_REMOVED")).contains(ada.id().toString());
    }

    @Test
    void whoTakesAnAccountOverCannotLockItsHolderOut() {
        Person ada = mailbox.aConfirmedPerson();
        SoftAuthenticator thief = new SoftAuthenticator();
        thief.registers(ada).then().statusCode(201);
        steals(ada);

        takesBack(ada);

        Person.signIn(ada.email(), NEXT, Person.anAddress()).then().statusCode(200);
    }

    @Test
    void takingAnAddressBackKeepsTheFactorsThatWereThereBefore() {
        Person ada = mailbox.aConfirmedPerson();
        SoftAuthenticator passkey = SoftAuthenticator.of(ada);
        for (String table : List.of("passkey", "recovery_code")) {
            Sql.of("UPDATE " + table + " SET created_at = ? WHERE account_id = ?")
                    .with(Instant.now().minus(Duration.ofDays(30)), ada.id())
                    .update(primary);
        }
        steals(ada);

        takesBack(ada);

        PendingSignIn.of(ada, NEXT).with(passkey).then().statusCode(200);
    }

    private void steals(Person person) {
        String address = Person.newHandle() + "@example.org";
        person.sends(Map.of("email", address, "currentPassword", PASSWORD))
                .put("/api/v1/users/me/email")
                .then()
                .statusCode(202);
        press(address, LinkKind.CHANGE_ADDRESS);
    }

    private void takesBack(Person person) {
        press(person.email(), LinkKind.UNDO_ADDRESS_CHANGE);
        chooses(mailbox.path(person.email(), LinkKind.RESET_PASSWORD));
    }

    private void press(String address, LinkKind kind) {
        Mailbox.press(mailbox.path(address, kind)).then().statusCode(200);
    }

    private static void chooses(String path) {
        given().contentType(ContentType.URLENC)
                .formParam("password", NEXT)
                .post(path)
                .then()
                .statusCode(200);
    }

    /** The mail of this kind to {@code person}, as it was requested. */
    private String mail(Person person, String kind) {
        String mail =
                new KafkaProbe(backing)
                        .await(
                                "user-events",
                                event ->
                                        event.value().contains("\"" + person.email() + "\"")
                                                && event.value().contains("\"" + kind + "\""))
                        .value();
        EventContract.assertKept("mail.requested.v1", mail);
        return mail;
    }
}
