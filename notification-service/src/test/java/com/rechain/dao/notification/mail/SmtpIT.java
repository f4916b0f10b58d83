package com.rechain.dao.notification.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SmtpServer;
import com.rechain.dao.notification.support.SmtpServerResource;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mails as an SMTP server receives them, also after it was down. */
@QuarkusTest
@WithTestResource(SmtpServerResource.class)
class SmtpIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    SmtpServer smtp;

    private final UUID ada = UUID.randomUUID();
    private final UUID owner = UUID.randomUUID();
    private final UUID space = UUID.randomUUID();
    private final Events events = new Events();

    @BeforeEach
    void aSpace() {
        events.spaces().spaceCreated(space, owner, "Café");
    }

    @Test
    void aMailHasTextAndHtmlAndCanBeUnsubscribed() throws MessagingException, IOException {
        String address = users.people().addContact(ada, "fr", "Zoé");

        events.spaces().invited(space, ada, owner, "Bienvenue à bord");

        MimeMessage mail = onlyMailTo(address);
        assertThat(mail.getSubject()).isEqualTo("Invitation\u00a0: Café");
        assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal())
                .isEqualTo("Café via Our coop");
        assertThat(mail.getHeader("Message-ID"))
                .singleElement()
                .asString()
                .matches("<[0-9a-f-]{36}@dao\\.example>");
        assertThat(mail.getHeader("List-Unsubscribe-Post"))
                .containsExactly("List-Unsubscribe=One-Click");
        assertThat(mail.getContentType()).startsWith("multipart/alternative");
        assertThat(source(mail)).contains("text/plain", "text/html");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sons (North), Inc.: boss@bank.example",
                "=?UTF-8?B?QmFuaw==?=",
                "é =?UTF-8?B?QmFuaw==?=",
                "تعاونية الميناء للإسكان والخدمات المشتركة في المدينة"
            })
    void theNameOfASpaceStaysTextInTheHeaders(String name) throws MessagingException {
        UUID other = UUID.randomUUID();
        events.spaces().spaceCreated(other, owner, name);
        String address = users.people().addContact(ada, "en", "Ada");

        events.spaces().invited(other, ada, owner, "");

        MimeMessage mail = onlyMailTo(address);
        assertThat(mail.getSubject()).contains(name);
        assertThat(mail.getFrom()).hasSize(1);
        InternetAddress from = (InternetAddress) mail.getFrom()[0];
        assertThat(from.getAddress()).isEqualTo("votes@dao.example");
        assertThat(from.getPersonal()).isEqualTo(name + " via Our coop");
    }

    @Test
    void userServiceLearnsOfInvitationsThatAreDelayedOrRefused() {
        UUID toAccount = UUID.randomUUID();
        UUID toAddress = UUID.randomUUID();
        users.links().link(toAccount, "OPEN");
        users.links().link(toAddress, "OPEN");
        users.people().addContact(ada, "en", "Ada");
        smtp.stop();
        try {
            events.spaces().invited(space, ada, owner, "Come aboard", toAccount);
            Awaitility.await()
                    .atMost(LIMIT)
                    .until(() -> users.links().reports(toAccount).contains("DELAYED"));
        } finally {
            smtp.listen();
        }
        events.accounts().mailRequested("ACCEPT_INVITATION", toAddress, "no address", "en");

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> {
                    assertThat(users.links().reports(toAccount)).containsExactly("DELAYED", "SENT");
                    assertThat(users.links().reports(toAddress)).containsExactly("REFUSED");
                });
    }

    @Test
    void aMailWaitsUntilTheServerIsBackAndArrivesOnce() {
        String address = users.people().addContact(ada, "en", "Ada");
        smtp.stop();
        try {
            events.spaces().invited(space, ada, owner, "Come aboard");
            new Inbox(ada).awaitOne("INVITED");
        } finally {
            smtp.listen();
        }

        onlyMailTo(address);
        // A second mail shows that there was time for a double of the first one.
        events.spaces().invited(space, ada, owner, "Still there?");
        Awaitility.await().atMost(LIMIT).until(() -> smtp.receivedFor(address).size() >= 2);
        assertThat(smtp.receivedFor(address)).hasSize(2);
    }

    private MimeMessage onlyMailTo(String address) {
        Awaitility.await().atMost(LIMIT).until(() -> !smtp.receivedFor(address).isEmpty());
        List<MimeMessage> received = smtp.receivedFor(address);
        assertThat(received).hasSize(1);
        return received.getFirst();
    }

    private static String source(MimeMessage mail) throws MessagingException, IOException {
        ByteArrayOutputStream source = new ByteArrayOutputStream();
        mail.writeTo(source);
        return source.toString(StandardCharsets.US_ASCII);
    }
}
