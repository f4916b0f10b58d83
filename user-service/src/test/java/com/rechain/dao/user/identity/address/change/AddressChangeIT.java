package com.rechain.dao.user.identity.address.change;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A new address must be confirmed, and the old one can take the change back. */
@QuarkusTest
class AddressChangeIT {
    BackingServices backing;
    @Inject Mailbox mailbox;

    @Test
    void theAddressChangesOnceTheNewOneIsConfirmed() {
        Person ada = mailbox.aConfirmedPerson();
        String next = newAddress();

        changes(ada, next, PASSWORD).then().statusCode(202);
        signIn(next).then().statusCode(401);
        signIn(ada.email()).then().statusCode(200);

        press(next, LinkKind.CHANGE_ADDRESS);

        signIn(next).then().statusCode(200).body("user.id", equalTo(ada.id().toString()));
        signIn(ada.email()).then().statusCode(401);
        assertThat(isTold(next, "ADDRESS_CHANGED")).isTrue();
        assertThat(mailbox.hasOpenLink(ada.email(), LinkKind.UNDO_ADDRESS_CHANGE)).isTrue();
    }

    @Test
    void theOldAddressTakesTheChangeBackAndLocksTheThiefOut() {
        Person ada = mailbox.aConfirmedPerson();
        String thief = newAddress();
        String second = newAddress();
        changes(ada, thief, PASSWORD).then().statusCode(202);
        press(thief, LinkKind.CHANGE_ADDRESS);
        changes(ada, second, PASSWORD).then().statusCode(202);
        press(second, LinkKind.CHANGE_ADDRESS);

        press(ada.email(), LinkKind.UNDO_ADDRESS_CHANGE);

        ada.asks().get("/api/v1/users/me").then().statusCode(401);
        signIn(second).then().statusCode(401);
        signIn(ada.email()).then().statusCode(401); // the thief knows the password
        assertThat(mailbox.hasOpenLink(thief, LinkKind.UNDO_ADDRESS_CHANGE)).isFalse();
        assertThat(mailbox.hasOpenLink(ada.email(), LinkKind.RESET_PASSWORD)).isTrue();
    }

    @Test
    void anAddressThatWasNotConfirmedIsToldWithoutALink() {
        Person ada = Person.create();
        String next = newAddress();
        changes(ada, next, PASSWORD).then().statusCode(202);

        press(next, LinkKind.CHANGE_ADDRESS);

        assertThat(isTold(ada.email(), "ADDRESS_CHANGED")).isTrue();
        assertThat(mailbox.links(ada.email(), LinkKind.UNDO_ADDRESS_CHANGE)).isEmpty();
        assertThat(mailbox.hasOpenLink(ada.email(), LinkKind.CONFIRM_ADDRESS)).isFalse();
    }

    @Test
    void theResponseDoesNotTellWhetherTheAddressBelongsToSomebody() {
        Person ada = mailbox.aConfirmedPerson();
        Person charles = mailbox.aConfirmedPerson();

        Response taken = changes(ada, charles.email(), PASSWORD);

        taken.then().statusCode(202);
        assertThat(taken.asString()).isEqualTo(changes(ada, newAddress(), PASSWORD).asString());
        // Its holder is told, if they use the link.
        changes(ada, charles.email(), PASSWORD).then().statusCode(202);
        Mailbox.press(mailbox.path(charles.email(), LinkKind.CHANGE_ADDRESS))
                .then()
                .statusCode(409);
        signIn(charles.email()).then().body("user.id", equalTo(charles.id().toString()));
    }

    @Test
    void aChangeNeedsThePasswordAndAnAddress() {
        Person ada = Person.create();

        changes(ada, newAddress(), "something else entirely")
                .then()
                .statusCode(403)
                .body("code", equalTo("wrong-password"));
        changes(ada, "nonsense", PASSWORD)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("email"));
    }

    @Test
    void aNewPasswordClosesTheLinksThatTheOldOneAskedFor() {
        Person ada = mailbox.aConfirmedPerson();
        String next = newAddress();
        changes(ada, next, PASSWORD).then().statusCode(202);

        ada.sends(
                        Map.of(
                                "currentPassword",
                                PASSWORD,
                                "newPassword",
                                "notes upon the memoir by Menabrea"))
                .post("/api/v1/auth/change-password")
                .then()
                .statusCode(204);

        assertThat(mailbox.hasOpenLink(next, LinkKind.CHANGE_ADDRESS)).isFalse();
    }

    private void press(String address, LinkKind kind) {
        Mailbox.press(mailbox.path(address, kind)).then().statusCode(200);
    }

    private boolean isTold(String address, String kind) {
        return new KafkaProbe(backing)
                .await(
                        "user-events",
                        event ->
                                event.value().contains("\"" + address + "\"")
                                        && event.value().contains("\"" + kind + "\""))
                .value()
                .contains("\"linkId\":null");
    }

    private static String newAddress() {
        return Person.newHandle() + "@example.org";
    }

    private static Response changes(Person person, String email, String password) {
        return person.sends(Map.of("email", email, "currentPassword", password))
                .put("/api/v1/users/me/email");
    }

    private static Response signIn(String email) {
        return Person.signIn(email, PASSWORD, Person.anAddress());
    }
}
