package com.rechain.dao.user.identity.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.RequestedMails;
import com.rechain.dao.user.support.signin.WalletVisit;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The address of a wallet's account gets notifications, and gives no access. */
@QuarkusTest
class NotificationAddressIT {
    private static final String PATH = "/api/v1/users/me/email/notifications";

    BackingServices backing;
    @Inject Mailbox mailbox;
    @Inject Primary primary;

    private final Signer key = Signer.random();
    private final String email = Person.newHandle() + "@example.org";
    private Person holder;

    @BeforeEach
    void signIn() {
        holder = WalletVisit.signedIn(key);
    }

    @Test
    void mailsGoThereFromTheConfirmationUntilTheRemoval() {
        String replaced = request("first-" + email);
        String link = request(email);
        Mailbox.press(replaced).then().statusCode(410);
        assertThat(contact()).isNull();

        Mailbox.press(link).then().statusCode(200);
        assertThat(contact()).isEqualTo(email);

        String pending = request("next-" + email);
        holder.asks().delete(PATH).then().statusCode(204);
        Mailbox.press(pending).then().statusCode(410);
        assertThat(contact()).isNull();
        awaitMail("ADDRESS_CHANGED");
    }

    @Test
    void itHearsOfANewDeviceAndASuspension() {
        confirm(email);
        backdate("account", "id");

        WalletVisit.signedIn(key);
        mailbox.api().suspend(holder.id(), "Sells watches.");

        awaitMail("SIGN_IN_FROM_NEW_DEVICE");
        awaitMail("ACCOUNT_SUSPENDED");
    }

    @Test
    void itGetsNoLinkThatSignsInVotesOrJoins() {
        confirm(email);
        Person owner = mailbox.aConfirmedPerson();
        UUID space = owner.founds("PUBLIC");
        String invitations = "/api/v1/spaces/" + space + "/invitations";

        holder.sends(Map.of("email", email))
                .post("/api/v1/auth/forgot-password")
                .then()
                .statusCode(202);
        holder.sends(Map.of("email", email)).post("/api/v1/auth/login/mail").then().statusCode(202);
        String invitation =
                owner.sends(Map.of("handle", holder.handle())).post(invitations).path("id");
        assertThat(LinkKind.values()).noneMatch(kind -> mailbox.hasOpenLink(email, kind));

        assertThat(
                        holder.asks()
                                .post("/api/v1/users/me/invitations/{id}/accept", invitation)
                                .statusCode())
                .isBetween(200, 201);
        Map<String, String> links =
                mailbox.api()
                        .ballotLinks(space, Ids.next(), List.of(owner.id(), holder.id()))
                        .path("paths");
        assertThat(links).containsOnlyKeys(owner.id().toString());
    }

    @Test
    void theRegisterOfAMeetingAsksForNoLetter() {
        String register = "/internal/v1/spaces/" + holder.founds("PUBLIC") + "/register";
        assertThat(mailbox.api().request().get(register).asString()).contains("\"byMail\":false");

        confirm(email);

        assertThat(mailbox.api().request().get(register).asString()).contains("\"byMail\":true");
    }

    @Test
    void theAccountDoesNotOwnTheAddress() {
        Person ordinary = mailbox.aConfirmedPerson();
        confirm(ordinary.email());
        Person.signIn(ordinary.email(), Person.PASSWORD, ordinary.address())
                .then()
                .body("user.id", equalTo(ordinary.id().toString()));

        ordinary.sends(Map.of("email", email))
                .post("/api/v1/spaces/{id}/invitations", ordinary.founds("PRIVATE"))
                .then()
                .statusCode(201);
        confirm(email);
        holder.asks().get("/api/v1/users/me/invitations").then().body("items.size()", equalTo(0));

        confirm("confirmed-operator@example.org");
        holder.asks().get("/api/v1/operator/operators").then().statusCode(403);
    }

    @Test
    void onlyAWalletThatHasJustSignedInChangesIt() {
        Person.create().sends(Map.of("email", email)).put(PATH).then().statusCode(409);
        holder.sends(Map.of("email", "nobody")).put(PATH).then().statusCode(400);
        backdate("session", "account_id");

        holder.sends(Map.of("email", email))
                .put(PATH)
                .then()
                .body("code", equalTo("recent-sign-in-required"));
        holder.asks().delete(PATH).then().statusCode(403);
    }

    @Test
    void itsMailsAreLimited() {
        for (int i = 0; i < 5; i++) {
            request(email);
        }
        holder.sends(Map.of("email", email)).put(PATH).then().statusCode(429);
    }

    @Test
    void itIsExportedAndDoesNotComeBackAfterClosing() {
        confirm(email);
        String pending = request("next-" + email);
        export().then()
                .body("account.notificationEmail", equalTo(email))
                .body("account.wallet.address", equalTo(key.address()));

        holder.asks().delete("/api/v1/users/me").then().statusCode(204);
        holder = WalletVisit.signedIn(key);

        Mailbox.press(pending).then().statusCode(410);
        assertThat(export().asString()).contains(key.address()).doesNotContain(email);
    }

    private String request(String address) {
        holder.sends(Map.of("email", address)).put(PATH).then().statusCode(202);
        return mailbox.path(address, LinkKind.CONFIRM_ADDRESS);
    }

    private void confirm(String address) {
        Mailbox.press(request(address)).then().statusCode(200);
    }

    private String contact() {
        return mailbox.api().contacts(List.of(holder.id())).path("contacts[0].address");
    }

    private Response export() {
        return FreshReads.fresh(mailbox.api().request())
                .get("/internal/v1/people/{id}/data", holder.id());
    }

    private void awaitMail(String kind) {
        assertThat(new RequestedMails(backing).await(email, kind)).contains(kind);
    }

    private void backdate(String table, String column) {
        String update = "UPDATE %s SET created_at = ? WHERE %s = ?".formatted(table, column);
        Sql.of(update, Instant.EPOCH, holder.id()).update(primary);
    }
}
