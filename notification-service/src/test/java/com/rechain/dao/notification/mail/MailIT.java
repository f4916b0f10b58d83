package com.rechain.dao.notification.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what mails say, to whom they go, and how to unsubscribe from them. */
@QuarkusTest
class MailIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    @Inject MockMailbox mailbox;

    private final UUID ada = UUID.randomUUID();
    private final UUID owner = UUID.randomUUID();
    private final UUID space = UUID.randomUUID();
    private final Events events = new Events();

    @BeforeEach
    void aSpace() {
        events.spaces().spaceCreated(space, owner, "Hafen & <i>Co");
        users.people().addContact(owner, "de", "Olga");
    }

    @Test
    void aMailIsInTheReadersLanguageAndEscapesWhatPeopleWrote() {
        String address = users.people().addContact(ada, "de", "Ada");

        events.spaces().invited(space, ada, owner, "Komm <b>an Bord");

        Mail mail = onlyMailTo(address);
        assertThat(mail.getSubject()).isEqualTo("Einladung: Hafen & <i>Co");
        assertThat(mail.getText())
                .contains("Hafen & <i>Co\n", "Olga lädt Sie ein", "Komm <b>an Bord");
        assertThat(mail.getHtml())
                .contains("lang=\"de\" dir=\"ltr\"", "Komm &lt;b&gt;an Bord", "width=device-width")
                .doesNotContain("<b>an Bord", "<i>Co", "<script");
    }

    @Test
    void aMailHasTheNameAndTheColourOfThePlatform() {
        String address = users.people().addContact(ada, "en", "Ada");
        UUID open = UUID.randomUUID();
        users.links().link(open, "OPEN");

        events.spaces().invited(space, ada, owner, "Come aboard", open);

        Mail mail = onlyMailTo(address);
        assertThat(mail.getText()).contains("-- \nHarbour & Sons\n");
        assertThat(mail.getHtml())
                .contains(">Harbour &amp; Sons</p>", "background: #ffd400; color: #000000;");
    }

    @Test
    void theMailAboutAnInvitationHasTheLinkToAcceptIt() {
        UUID answered = UUID.randomUUID();
        UUID open = UUID.randomUUID();
        users.links().link(answered, "REVOKED");
        users.links().link(open, "OPEN");
        String address = users.people().addContact(ada, "en", "Ada");

        events.spaces().invited(space, ada, owner, "Answered", answered);
        events.spaces().invited(space, ada, owner, "Come aboard", open);

        assertThat(onlyMailTo(address).getText())
                .contains("See the invitation", "https://dao.example/links/token-" + open)
                .doesNotContain("Answered");
    }

    @Test
    void whoIsRefusedReadsItInAMail() {
        String address = users.people().addContact(ada, "de", "Ada");

        users.people().standing(ada, Map.of());
        events.spaces().refused(space, ada, owner);

        assertThat(onlyMailTo(address).getSubject())
                .isEqualTo("Ihre Beitrittsanfrage wurde abgelehnt: Hafen & <i>Co");
    }

    @Test
    void arabicIsWrittenFromRightToLeft() {
        String address = users.people().addContact(ada, "ar-EG", "Ada");

        events.spaces().invited(space, ada, owner, "");

        Mail mail = onlyMailTo(address);
        assertThat(mail.getHtml()).contains("lang=\"ar\" dir=\"rtl\"");
        assertThat(mail.getSubject()).startsWith("دعوة");
    }

    @Test
    void oneClickUnsubscribesFromSuchMailsAndFromNothingElse() {
        String address = users.people().addContact(ada, "en", "Ada");
        events.spaces().invited(space, ada, owner, "First");
        Mail mail = onlyMailTo(address);
        assertThat(mail.getHeaders().get("List-Unsubscribe-Post"))
                .containsExactly("List-Unsubscribe=One-Click");
        String url = mail.getHeaders().get("List-Unsubscribe").getFirst();
        String path = url.replace("<https://dao.example", "").replace(">", "");
        assertThat(mail.getText()).contains("https://dao.example" + path);

        // Opening the page changes nothing.
        RestAssured.given()
                .accept("text/html")
                .redirects()
                .follow(false)
                .get(path)
                .then()
                .statusCode(303)
                .header("Location", equalTo(path.replace("/unsubscribe/", "/stop-mails#")));
        RestAssured.given()
                .get(Inbox.PATH + path)
                .then()
                .statusCode(200)
                .header("Cache-Control", equalTo("private, no-store"))
                .body("kind", equalTo("INVITED"));
        events.spaces().invited(space, ada, owner, "Second");
        awaitMailsTo(address, 2);

        RestAssured.given()
                .multiPart("List-Unsubscribe", "One-Click")
                .post(path)
                .then()
                .statusCode(200);
        events.spaces().invited(space, ada, owner, "Third");
        events.spaces().delegated(space, owner, List.of(ada));

        awaitMailsTo(address, 3);
        assertThat(mailbox.getMailsSentTo(address).getLast().getSubject())
                .isEqualTo("Olga has given you a proxy");
        new Inbox(ada).await("INVITED", 3);
    }

    @Test
    void thePageCanEndAllNotificationMails() {
        String address = users.people().addContact(ada, "fr", "Ada");
        events.spaces().invited(space, ada, owner, "Bonjour");
        String url = onlyMailTo(address).getHeaders().get("List-Unsubscribe").getFirst();
        String path = url.replace("<https://dao.example", "").replace(">", "");

        RestAssured.given()
                .contentType("application/json")
                .body("{\"scope\":\"ALL\"}")
                .post(Inbox.PATH + path)
                .then()
                .statusCode(200)
                .body("language", equalTo("fr"));

        new Inbox(ada)
                .request()
                .get(Inbox.PATH + "/preferences")
                .then()
                .body("items.mail.unique()", equalTo(List.of("NEVER")));
        RestAssured.given()
                .get(path + "x")
                .then()
                .statusCode(404)
                .body(containsString("not complete"));
    }

    @Test
    void aMailWithALinkIsSentAsLongAsTheLinkIsOpen() {
        UUID open = UUID.randomUUID();
        UUID used = UUID.randomUUID();
        users.links().link(open, "OPEN");
        users.links().link(used, "USED");
        String address = open + "@people.example";
        String useless = used + "@people.example";

        events.accounts().mailRequested("RESET_PASSWORD", used, useless, "es");
        events.accounts().mailRequested("RESET_PASSWORD", open, address, "es");
        events.accounts().mailRequested("PASSWORD_CHANGED", null, used + "@other.example", "en");

        Mail mail = onlyMailTo(address);
        assertThat(mail.getSubject()).isEqualTo("Elige una contraseña nueva");
        assertThat(mail.getText())
                .contains("https://dao.example/links/token-" + open)
                .contains("Válido hasta el");
        assertThat(mail.getHtml()).contains("Ada &lt;b&gt;");
        assertThat(mail.getHeaders()).doesNotContainKey("List-Unsubscribe");
        assertThat(onlyMailTo(used + "@other.example").getSubject())
                .isEqualTo("Your password has changed");
        assertThat(mailbox.getMailsSentTo(useless)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"en, Sign in", "de, Anmelden", "ar, تسجيل الدخول"})
    void theMailToSignInHasAButtonAndACode(String locale, String button) {
        UUID link = UUID.randomUUID();
        users.links().signInLink(link, "01234567");

        events.accounts().mailRequested("SIGN_IN", link, link + "@people.example", locale);

        Mail mail = SentMails.saved("sign-in-" + locale, onlyMailTo(link + "@people.example"));
        assertThat(mail.getText())
                .contains(button + ":\nhttps://dao.example/links/token-" + link, "\n0123 4567\n")
                .containsPattern("\\D(59|60)\\D+\\n");
        assertThat(mail.getHtml()).contains(">0123 4567</span>");
        assertThat(mail.getSubject()).doesNotContain("0123");
    }

    @Test
    void theMailToANewcomerSaysThatNoPasswordIsNeeded() {
        UUID link = UUID.randomUUID();
        users.links().link(link, "OPEN");

        events.accounts().mailRequested("ACCEPT_INVITATION", link, link + "@people.example", "en");

        assertThat(SentMails.saved("invitation-en", onlyMailTo(link + "@people.example")).getText())
                .contains("Hello Ada <b>,", "no password")
                .doesNotContain("code");
    }

    @Test
    void everyMailAboutASpaceLeadsToAPage() {
        String address = users.people().addContact(ada, "en", "Ada");
        SentMails sent = new SentMails(mailbox);

        events.spaces().invited(space, ada, owner, "");
        assertThat(sent.await(address, "Invitation").getText())
                .contains("See the invitation:\nhttps://dao.example/spaces\n");
        events.spaces().delegated(space, owner, List.of(ada));
        assertThat(sent.await(address, "proxy").getText())
                .contains(
                        "https://dao.example/s/space-"
                                + space.toString().substring(24)
                                + "/vote\n");
        users.people().standing(ada, Map.of());
        events.spaces().refused(space, ada, owner);
        assertThat(sent.await(address, "refused").getText())
                .contains("See my spaces:\nhttps://dao.example/spaces\n");
    }

    @Test
    void withoutAConfirmedAddressThereIsNoMail() {
        users.people().addWithoutAddress(ada);
        String address = users.people().addContact(owner, "en", "Olga");

        events.spaces().invited(space, ada, owner, "Come aboard");
        events.spaces().invited(space, owner, ada, "And you");

        onlyMailTo(address);
        new Inbox(ada).awaitOne("INVITED");
    }

    private Mail onlyMailTo(String address) {
        return awaitMailsTo(address, 1).getFirst();
    }

    private List<Mail> awaitMailsTo(String address, int count) {
        Awaitility.await()
                .atMost(LIMIT)
                .until(() -> mailbox.getMailsSentTo(address).size() == count);
        return mailbox.getMailsSentTo(address);
    }
}
