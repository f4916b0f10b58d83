package com.rechain.dao.notification.mail.smtp;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.notification.support.SmtpServer;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mail to a real Postfix that demands TLS, a full name in EHLO and a known sender. */
class PostfixIT {
    private static final SendResult SENT = new SendResult.Sent();
    private static @Nullable Postfix started;

    private @Nullable SSLContext usualTrust;
    private Postfix postfix;

    @BeforeEach
    void aPostfixThatIsTrusted() throws Exception {
        assumeTrue(
                Postfix.canRun(), "needs Postfix, and root to start it: apt-get install postfix");
        if (started == null) {
            started = new Postfix();
        }
        postfix = started;
        usualTrust = SSLContext.getDefault();
        SSLContext.setDefault(postfix.trust());
    }

    @AfterEach
    void trustAsBefore() {
        if (usualTrust != null) {
            SSLContext.setDefault(usualTrust);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (started != null) {
            started.stop();
        }
    }

    @Test
    void takesMailsAfterStartTls() throws Exception {
        RenderedMail rendered =
                new RenderedMail("anna@müller.example", "", "Garden 🌱 club", "ü", "ü", null);

        try (TestSender sender = new TestSender(postfix.startTlsPort(), "server.tls", "REQUIRED")) {
            assertThat(List.of(sender.send(rendered), sender.send(rendered))).containsOnly(SENT);
        }

        List<String> mails = postfix.mailsTo("anna@xn--mller-kva.example");
        assertThat(mails).hasSize(2);
        assertThat(mails.getFirst()).contains("Received: from vote.dao.example", "with ESMTPS");
        assertThat(SmtpServer.parse(mails.getFirst()).getSubject()).isEqualTo("Garden 🌱 club");
    }

    @Test
    void takesAMailOverImplicitTls() throws Exception {
        try (TestSender sender =
                new TestSender(postfix.implicitTlsPort(), "server.tls", "IMPLICIT")) {
            assertThat(sender.sendTo("ada@local.example")).isEqualTo(SENT);
        }

        assertThat(postfix.mailsTo("ada@local.example")).hasSize(1);
    }

    @Test
    void takesALocalPartBeyondAsciiWithSmtpUtf8() throws Exception {
        try (TestSender sender = new TestSender(postfix.startTlsPort())) {
            assertThat(sender.sendTo("jörg@far.example")).isEqualTo(SENT);
        }

        assertThat(postfix.mailsTo("jörg@far.example"))
                .singleElement()
                .asString()
                .contains("with UTF8SMTPS");
    }

    @Test
    void anUnknownUserIsFinal() {
        try (TestSender sender = new TestSender(postfix.startTlsPort())) {
            assertThat(sender.sendTo("gone@local.example").toString())
                    .startsWith("Refused")
                    .contains("User unknown");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "from, votes@other.example, Sender address rejected",
        "from, gone@local.example, Sender address rejected",
        "server.helo-name, pod-1, need fully-qualified hostname",
        "server.tls, DISABLED, Must issue a STARTTLS command first",
        "server.host, localhost, No name matching localhost"
    })
    void aWrongSettingPausesAllMail(String name, String value, String reason) {
        try (TestSender sender = new TestSender(postfix.startTlsPort(), name, value)) {
            assertThat(sender.sendTo("ben@far.example").toString())
                    .startsWith("Paused")
                    .contains(reason);
        }
    }

    @Test
    void aCertificateThatIsNotTrustedPausesAllMail() {
        SSLContext.setDefault(requireNonNull(usualTrust));

        try (TestSender sender =
                new TestSender(postfix.implicitTlsPort(), "server.tls", "IMPLICIT")) {
            assertThat(sender.sendTo("ben@far.example").toString())
                    .startsWith("Paused")
                    .contains("certification path");
        }
    }
}
