package com.rechain.dao.notification.mail.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Invitations follow the settings for mail, also those by address. */
@QuarkusTest
class InvitationCheckIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;

    private final UUID owner = UUID.randomUUID();
    private UUID space;
    private UUID ada;
    private Inbox inbox;
    private String address;
    private final Events events = new Events();
    private SentMails sent;
    private final UUID mailboxId = UUID.randomUUID();

    @BeforeEach
    void aSpace() {
        FakeSpace known = users.aSpace();
        space = known.id();
        ada = known.aMember(1);
        inbox = new Inbox(ada);
        address = users.people().addContact(ada, "en", "Ada");
        sent = new SentMails(mailbox);
        events.spaces().spaceCreated(space, owner, "Harbour");
    }

    @Test
    void anAddressWithoutAnAccountUnsubscribesWithOneClick() {
        invitesAddress(null);
        Mail mail = sent.await(address, "Invitation");
        RestAssured.get(Inbox.PATH + unsubscribePath(mail))
                .then()
                .body("hasAccount", equalTo(false))
                .body("kind", equalTo("INVITED"));

        clicksOnce(mail);

        awaitUnsubscribed(invitesAddress(null));
        assertThat(mailbox.getMailsSentTo(address)).hasSize(1);
    }

    @Test
    void theChoiceOfAnAddressBecomesAPreferenceOfItsLaterAccount() {
        invitesAddress(null);
        clicksOnce(sent.await(address, "Invitation"));

        awaitUnsubscribed(invitesAddress(ada));

        inbox.wantsMail("AT_ONCE", NotificationKind.INVITED);
        invitesAddress(ada);
        await().atMost(LIMIT).until(() -> mailbox.getMailsSentTo(address).size() == 2);
    }

    @Test
    void anAccountUnsubscribesFromInvitationsHoweverTheyNameIt() {
        invitesAddress(ada);
        clicksOnce(sent.await(address, "Invitation"));
        UUID byHandle = UUID.randomUUID();
        users.links().invitationLink(byHandle, space, ada, mailboxId);

        events.spaces().invited(space, ada, owner, "", byHandle);
        UUID byAddress = invitesAddress(ada);

        awaitUnsubscribed(byHandle);
        awaitUnsubscribed(byAddress);
        assertThat(mailbox.getMailsSentTo(address)).hasSize(1);
    }

    @Test
    void anInvitationByAddressWaitsForTheSummaryIfItsReaderWantsThat() {
        inbox.wantsMail("DAILY", NotificationKind.INVITED);

        UUID link = invitesAddress(ada);

        inbox.awaitOne("INVITED");
        assertThat(mailbox.getMailsSentTo(address)).isEmpty();
        assertThat(summary("Invitation to Harbour")).contains("/links/token-" + link);
    }

    private UUID invitesAddress(UUID accountId) {
        UUID link = UUID.randomUUID();
        users.links().invitationLink(link, space, accountId, mailboxId);
        events.accounts().mailRequested("ACCEPT_INVITATION", link, address, "en");
        return link;
    }

    private void awaitUnsubscribed(UUID link) {
        await().atMost(LIMIT).until(() -> users.links().reports(link).contains("UNSUBSCRIBED"));
    }

    private static void clicksOnce(Mail mail) {
        assertThat(mail.getText())
                .contains("Unsubscribe: https://dao.example" + unsubscribePath(mail));
        RestAssured.given()
                .multiPart("List-Unsubscribe", "One-Click")
                .post(unsubscribePath(mail))
                .then()
                .statusCode(200);
    }

    private static String unsubscribePath(Mail mail) {
        return mail.getHeaders()
                .get("List-Unsubscribe")
                .getFirst()
                .replaceAll("<https://dao.example|>", "");
    }

    /** Makes the summary due, and returns the text of the mail with these words in its subject. */
    private String summary(String words) {
        await().atMost(LIMIT)
                .until(() ->
                        Sql.of(
                                                "UPDATE summary SET due_at = ? WHERE planned = TRUE AND account_id = ?")
                                        .with(Instant.EPOCH, ada)
                                        .update(primary)
                                == 1);
        return sent.await(address, words).getText();
    }
}
