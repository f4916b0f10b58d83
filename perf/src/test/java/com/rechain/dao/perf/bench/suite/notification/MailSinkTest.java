package com.rechain.dao.perf.bench.suite.notification;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** The SMTP server of the benchmark, spoken to as a mail client does. */
class MailSinkTest {
    @Test
    void mailsAreCountedByRecipientAlsoIfCommandsArriveTogether() throws IOException {
        try (MailSink sink = MailSink.start()) {
            send(sink, "ada@example.org", "ben@example.org", "ada@example.org");

            assertThat(sink.recipients("")).isEqualTo(2);
            assertThat(sink.recipients("ada")).isEqualTo(1);
            assertThat(sink.duplicates()).isEqualTo(1);
            assertThat(sink.rate()).isPositive();

            sink.reset();
            assertThat(sink.recipients("")).isZero();
        }
    }

    private static void send(MailSink sink, String... recipients) throws IOException {
        StringBuilder commands = new StringBuilder("EHLO test\r\n");
        for (String recipient : recipients) {
            commands.append("MAIL FROM:<dao@example.org>\r\nRCPT TO:<%s>\r\n".formatted(recipient))
                    // A line that begins with a dot does not end the mail.
                    .append("DATA\r\nSubject: Hello\r\n\r\n..\r\nA dot.\r\n.\r\n");
        }
        commands.append("QUIT\r\n");
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), sink.port())) {
            client.getOutputStream().write(commands.toString().getBytes(US_ASCII));
            String answers = new String(client.getInputStream().readAllBytes(), US_ASCII);
            assertThat(answers).startsWith("220 ").endsWith("221 Bye\r\n");
        }
    }
}
