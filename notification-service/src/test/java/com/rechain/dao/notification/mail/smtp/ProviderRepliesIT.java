package com.rechain.dao.notification.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.support.SmtpServer;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the replies and the silences of SMTP servers mean for a mail. */
class ProviderRepliesIT {
    private static final String ADA = "ada@example.org";
    private static final SendResult SENT = new SendResult.Sent();

    @AutoClose private final SmtpServer server = new SmtpServer();
    @AutoClose private final TestSender sender = new TestSender(server.port());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    RCPT    | Refused  | 550 5.1.1 <ada@example.org>: Recipient address rejected: User unknown
                    RCPT    | Refused  | 550 5.1.1 <sendasdenied@example.org> does not exist
                    RCPT    | Refused  | 553 5.1.3 The recipient address is not a valid RFC 5321 address
                    RCPT    | Refused  | 556 5.1.10 Recipient address has null MX
                    RCPT    | Refused  | 550 5.2.1 The email account that you tried to reach is disabled
                    RCPT    | Refused  | 550 Unrouteable address
                    RCPT    | Refused  | 550 Requested action not taken: mailbox unavailable
                    RCPT    | Rejected | 450 4.1.2 Recipient address rejected: Domain not found
                    RCPT    | Rejected | 452 4.2.2 Mailbox full
                    RCPT    | Rejected | 550 Administrative prohibition
                    END     | Rejected | 550 5.1.1 Not a reply to RCPT
                    END     | Rejected | 554 5.7.1 Rejected as spam
                    END     | Rejected | 451 Temporary service failure
                    RCPT    | Rejected | 550 Requested action not taken: mailbox unavailable. Try again later
                    RCPT    | Paused   | 450 Mail send limit exceeded
                    END     | Paused   | 550 5.4.6 Unusual sending activity detected
                    END     | Paused   | 552 Message would take you over your relay quota of 500
                    CONNECT | Paused   | 421 Too many concurrent SMTP connections; please try again later.
                    MAIL    | Paused   | 553 5.1.8 Domain of sender address does not exist
                    MAIL    | Paused   | 550 5.1.1 No such user
                    MAIL    | Paused   | 530 Authentication required
                    RCPT    | Paused   | 550 relay not permitted
                    RCPT    | Paused   | 550 5.1.0 <votes@dao.example>: Sender address rejected: User unknown
                    RCPT    | Paused   | 504 5.5.2 <pod-1>: Helo command rejected: need fully-qualified hostname
                    DATA    | Paused   | 550 5.4.5 Daily user sending limit exceeded.
                    END     | Paused   | 550 5.4.5 Daily sending quota exceeded.
                    END     | Paused   | 550 The from address does not match a verified Sender Identity.
                    END     | Paused   | 454 Throttling failure: Maximum sending rate exceeded
                    END     | Paused   | 554 Message rejected: Email address is not verified.
                    END     | Paused   | 432 4.3.2 Concurrent connections limit exceeded.
                    END     | Paused   | 554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException
                    END     | Paused   | 554 5.2.252 SendAsDenied; ada@example.org not allowed to send as votes@dao.example
                    END     | Paused   | 421 4.7.0 Try again later, closing connection.
                    """)
    void onlyARefusalOfTheRecipientIsFinal(String command, String result, String reply) {
        server.reply(command.replace("RCPT", "RCPT TO:<" + ADA), reply);

        assertThat(sender.sendTo(ADA).toString())
                .startsWith(result)
                .contains(reply.substring(0, 9))
                .doesNotContain("@");
    }

    @Test
    void anUnreachableServerPausesAllMail() {
        server.stop();

        assertThat(sender.sendTo(ADA).toString()).startsWith("Paused").contains("refused");
    }

    @Test
    void aWrongPasswordIsTriedOnce() {
        server.follow(command ->
                command.startsWith("EHLO")
                        ? "250-mail.example\r\n250 AUTH PLAIN LOGIN CRAM-MD5"
                        : command.startsWith("AUTH") ? "535 5.7.8 Bad credentials" : null);

        try (TestSender user = signingIn()) {
            assertThat(user.sendTo(ADA))
                    .isEqualTo(
                            new SendResult.Paused(
                                    "Failed to connect or sign in to the SMTP server: 535 5.7.8 Bad credentials",
                                    false));
        }
        assertThat(server.commands("AUTH")).hasSize(1);
    }

    /** The challenge and its response are the example of RFC 2195. */
    @ParameterizedTest
    @CsvSource({
        "LOGIN, VXNlcm5hbWU6, dGFuc3RhYWZ0YW5zdGFhZg==",
        "PLAIN, '', AUTH PLAIN dGltAHRpbQB0YW5zdGFhZnRhbnN0YWFm",
        "CRAM-MD5, PDE4OTYuNjk3MTcwOTUyQHBvc3RvZmZpY2UucmVzdG9uLm1jaS5uZXQ+, dGltIGI5MTNhNjAyYzdlZGE3YTQ5NWI0ZTZlNzMzNGQzODkw"
    })
    void signsInWithTheMethodThatTheServerOffers(String method, String challenge, String proof) {
        String name = Base64.getEncoder().encodeToString(new byte[] {'t', 'i', 'm'});
        server.follow(command -> {
            if (command.startsWith("EHLO")) {
                return "250-mail.example\r\n250 AUTH " + method;
            }
            if (command.equals(proof)) {
                return "235 Welcome";
            }
            return command.startsWith("AUTH") || command.equals(name) ? "334 " + challenge : null;
        });

        try (TestSender user = signingIn()) {
            assertThat(user.sendTo(ADA)).isEqualTo(SENT);
        }
        assertThat(server.commands(proof)).hasSize(1);
    }

    @Test
    void nothingIsSentWithoutTheTlsThatIsRequired() {
        try (TestSender strict = new TestSender(server.port(), "server.tls", "REQUIRED")) {
            assertThat(strict.sendTo(ADA).toString()).startsWith("Paused").contains("STARTTLS");
        }
        assertThat(server.commands("MAIL")).isEmpty();
    }

    @Test
    void aConnectionIsUsedUntilTheServerEndsIt() {
        AtomicInteger mails = new AtomicInteger();
        server.follow(command ->
                command.startsWith("MAIL") && mails.incrementAndGet() == 3
                        ? "421 4.7.0 Too many messages in this session"
                        : null);

        for (int i = 0; i < 4; i++) {
            assertThat(sender.sendTo(ADA)).isEqualTo(SENT);
        }

        assertThat(server.commands(SmtpServer.CONNECT)).hasSize(2);
        assertThat(server.receivedFor(ADA)).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {SmtpServer.CONNECT, "MAIL"})
    void aSilentConnectionIsReplaced(String silentAt) {
        AtomicInteger times = new AtomicInteger();
        server.follow(command ->
                command.startsWith(silentAt) && times.incrementAndGet() == 1
                        ? SmtpServer.SILENCE
                        : null);

        try (TestSender impatient = new TestSender(server.port(), "timeout", "2s")) {
            assertThat(impatient.sendTo(ADA)).isEqualTo(SENT);
        }
        assertThat(server.receivedFor(ADA)).hasSize(1);
    }

    @Test
    void theWaitForAcceptanceOutlastsTheTimeoutAndHasAnEnd() {
        server.reply(SmtpServer.END, SmtpServer.SILENCE);

        try (TestSender patient =
                new TestSender(server.port(), "timeout", "2s", "accept-timeout", "4s")) {
            assertThat(patient.sendTo(ADA).toString()).startsWith("Delayed").contains("timed out");
            assertThat(patient.waits.availablePermits()).isEqualTo(1);
        }
        assertThat(server.commands(SmtpServer.END)).hasSize(1);
    }

    @Test
    void aMailWhoseLeaseIsLostIsNotFinished() {
        sender.loseLease();

        assertThat(sender.sendTo(ADA)).isInstanceOf(SendResult.Delayed.class);
        assertThat(server.commands(SmtpServer.END)).isEmpty();
    }

    private TestSender signingIn() {
        return new TestSender(
                server.port(), "server.user", "tim", "server.password", "tanstaaftanstaaf");
    }
}
