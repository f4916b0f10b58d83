package com.rechain.dao.user.operator.account;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators suspend and restore accounts, and the people concerned learn why. */
@QuarkusTest
class SuspensionIT {
    private static final String ACCOUNTS = "/api/v1/operator/accounts";
    private static final String SUSPENSION = ACCOUNTS + "/{id}/suspension";
    private static final String OPERATOR = "/api/v1/operator/operators/{id}";

    BackingServices backing;
    @Inject Primary primary;

    private Person operator;

    @BeforeEach
    void signIn() {
        operator = PlatformOperator.signedIn();
    }

    @Test
    void aSuspendedPersonIsSignedOutAndToldWhyAfterTheRightPassword() {
        Person ada = Person.create();

        suspends(ada, "Sells watches.")
                .then()
                .statusCode(200)
                .body("status", equalTo("SUSPENDED"))
                .body("suspension.reason", equalTo("Sells watches."))
                .body("suspension.suspendedBy", equalTo(operator.id().toString()));

        ada.asks().get("/api/v1/users/me").then().statusCode(401);
        ada.refreshes(ada.refreshToken()).then().statusCode(401);
        signsIn(ada, PASSWORD)
                .then()
                .statusCode(403)
                .body("code", equalTo("account-suspended"))
                .body("reason", equalTo("Sells watches."))
                .body("detail", containsString("Sells watches."));
        Response wrong = signsIn(ada, "not the difference engine");
        wrong.then().statusCode(401);
        assertThat(wrong.asString()).doesNotContain("watches");
    }

    @Test
    void theFirstReasonStays() {
        Person ada = Person.create();
        suspends(ada, "Sells watches.").then().statusCode(200);

        suspends(ada, "Something else.")
                .then()
                .statusCode(200)
                .body("suspension.reason", equalTo("Sells watches."));
        operator.sends(Map.of("reason", " "))
                .put(SUSPENSION, ada.id())
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("reason"));
    }

    @Test
    void aRestoredPersonSignsInAndIsStillAMember() {
        Person ada = Person.create();
        ada.founds("PUBLIC");
        suspends(ada, "Sells watches.").then().statusCode(200);

        restores(ada)
                .then()
                .statusCode(200)
                .body("status", equalTo("ACTIVE"))
                .body("spaces", equalTo(1))
                .body("suspension", nullValue());
        restores(ada).then().statusCode(200);

        signsIn(ada, PASSWORD).then().statusCode(200);
        EventContract.assertKept(
                "user.restored.v1",
                new KafkaProbe(backing).await("user-events", "user.restored.v1", ada.id()).value());
    }

    @Test
    void onlyAConfirmedAddressGetsAMail() {
        Person ada = Person.create();
        Person unconfirmed = Person.create();
        Mailbox.markConfirmed(primary, ada.handle());

        suspends(unconfirmed, "Sells watches.").then().statusCode(200);
        suspends(ada, "Sells watches.").then().statusCode(200);
        restores(ada).then().statusCode(200);

        assertThat(mail(ada, "ACCOUNT_SUSPENDED")).contains("\"message\":\"Sells watches.\"");
        // The events are in order, so one about the other person would have arrived before.
        mail(ada, "ACCOUNT_RESTORED");
        assertThat(
                        new KafkaProbe(backing)
                                .all("user-events", mailTo(unconfirmed, "ACCOUNT_SUSPENDED")))
                .isEmpty();
    }

    @Test
    void anOperatorIsDismissedBeforeTheAccountIsSuspended() {
        Person ada = Person.create();
        operator.asks().put(OPERATOR, ada.id()).then().statusCode(201);

        suspends(ada, "Misuse.").then().statusCode(409).body("code", equalTo("user-is-operator"));
        suspends(operator, "Misuse.").then().statusCode(409);
        operator.asks().delete(OPERATOR, ada.id()).then().statusCode(204);

        suspends(ada, "Misuse.").then().statusCode(200);
    }

    @Test
    void anInternalRequestEndsTheRoleOfAnOperatorForGood() {
        Person ada = Person.create();
        operator.asks().put(OPERATOR, ada.id()).then().statusCode(201);

        new InternalApi().suspend(ada.id(), "The password was stolen.").then().statusCode(204);
        restores(ada).then().statusCode(200);

        Person back = PlatformOperator.signedIn(ada.handle(), ada.email());
        back.asks().get(ACCOUNTS).then().statusCode(403);
    }

    @Test
    void accountsAreFoundByHandleAddressAndId() {
        Person ada = Person.create();
        suspends(ada, "Sells watches.").then().statusCode(200);
        String id = ada.id().toString();

        for (String query :
                List.of(
                        "handle=" + ada.handle().toUpperCase(Locale.ROOT),
                        "email=" + ada.email(),
                        "id=" + id,
                        "id=" + id + "&status=SUSPENDED")) {
            fresh(operator.asks())
                    .get(ACCOUNTS + "?" + query)
                    .then()
                    .statusCode(200)
                    .body("items.id", contains(id))
                    .body("items[0].emailConfirmed", equalTo(false))
                    .body("items[0].email", nullValue());
        }
        fresh(operator.asks())
                .get(ACCOUNTS + "?status=SUSPENDED&limit=100")
                .then()
                .body("items.id", hasItem(id))
                .body("items.status", not(hasItem("ACTIVE")));
        found("status=ACTIVE&id=" + id).then().body("items", hasSize(0));
        found("limit=1").then().body("items.id", contains(id));
        found("handle=no").then().body("items", hasSize(0));
        found("email=nonsense").then().body("items", hasSize(0));
        found("status=LOST").then().statusCode(400).body("errors[0].field", equalTo("status"));
    }

    @Test
    void pagesOfAccountsFollowEachOther() {
        Person older = Person.create();
        Person newer = Person.create();
        suspends(older, "Spam.").then().statusCode(200);
        suspends(newer, "Spam.").then().statusCode(200);

        Response first = found("status=SUSPENDED&limit=1");
        first.then().body("items.id", contains(newer.id().toString()));

        found("status=SUSPENDED&limit=1&cursor=" + first.path("nextCursor"))
                .then()
                .body("items.id", contains(older.id().toString()));
    }

    @Test
    void closedAndUnknownAccountsAreNotFound() {
        Person ada = Person.create();
        ada.asks().delete("/api/v1/users/me").then().statusCode(204);

        suspends(ada, "Spam.").then().statusCode(404);
        restores(ada).then().statusCode(404);
        operator.asks().delete(SUSPENSION, Ids.next()).then().statusCode(404);
    }

    private Response suspends(Person person, String reason) {
        return operator.sends(Map.of("reason", reason)).put(SUSPENSION, person.id());
    }

    private Response restores(Person person) {
        return operator.asks().delete(SUSPENSION, person.id());
    }

    private Response found(String query) {
        return fresh(operator.asks()).get(ACCOUNTS + "?" + query);
    }

    private static Response signsIn(Person person, String password) {
        return Person.signIn(person.email(), password, Person.anAddress());
    }

    private String mail(Person person, String kind) {
        return new KafkaProbe(backing).await("user-events", mailTo(person, kind)).value();
    }

    private static Predicate<ConsumerRecord<String, String>> mailTo(Person person, String kind) {
        return event ->
                KafkaProbe.type(event).equals("mail.requested.v1")
                        && event.value().contains("\"" + person.email() + "\"")
                        && event.value().contains("\"" + kind + "\"");
    }
}
