package com.rechain.dao.notification.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.notification.support.SmtpServer;
import jakarta.mail.Multipart;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses and texts beyond ASCII, as a server without SMTPUTF8 receives them. */
class MailEncodingIT {
    private static final String ADA = "ada@example.org";

    @AutoClose private final SmtpServer server = new SmtpServer();
    @AutoClose private final TestSender sender = new TestSender(server.port());

    @ParameterizedTest
    @CsvSource({
        "anna@müller.example, anna@xn--mller-kva.example",
        "Anna@MÜLLER.example, Anna@xn--mller-kva.example",
        "anna@straße.example, anna@xn--strae-oqa.example",
        "anna@مثال.example, anna@xn--mgbh0fb.example",
        "o'neil+dao@xn--mller-kva.example, o'neil+dao@xn--mller-kva.example"
    })
    void aDomainIsSentInPunycode(String address, String sent) {
        sender.sendTo(address);

        assertThat(server.sourcesFor(sent)).singleElement().asString().contains("To: " + sent);
    }

    @Test
    void soAreTheDomainsOfTheSenderAndThePlatform() {
        try (TestSender other = new TestSender(server.port(), "from", "Wir <dao@müller.example>")) {
            other.send(new RenderedMail(ADA, "", "Hello", "", "", "https://müller.example/u/1"));
        }

        assertThat(server.commands("MAIL"))
                .containsExactly("MAIL FROM:<dao@xn--mller-kva.example>");
        assertThat(server.sourcesFor(ADA).getFirst())
                .contains("From: \"Wir\" <dao@xn--mller-kva.example>")
                .contains("<https://xn--mller-kva.example/u/1>")
                .doesNotContain("ü");
    }

    @Test
    void aLocalPartBeyondAsciiIsRefusedWithTheReason() {
        assertThat(sender.sendTo("jörg@example.org").toString())
                .startsWith("Refused")
                .contains("does not offer SMTPUTF8");
        assertThat(server.commands("RCPT")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "büro@dao.example"})
    void aSenderThatCannotBeUsedPausesAllMail(String from) {
        try (TestSender other = new TestSender(server.port(), "from", from)) {
            assertThat(other.sendTo(ADA)).isInstanceOf(SendResult.Paused.class);
        }
    }

    @Test
    void textsArriveAsTheyWereWritten() throws Exception {
        String words = "Garden 🌱 club 👩‍🌾 ".repeat(8).strip();
        String text = words + "\n.\n--=_alternative\n" + "x".repeat(2000) + " \nend";

        sender.send(new RenderedMail(ADA, words, words, text, "<p>" + words + "</p>", null));

        String source = server.sourcesFor(ADA).getFirst();
        assertThat(source).matches("\\p{ASCII}+");
        assertThat(source.lines()).allMatch(line -> line.length() <= 76);
        MimeMessage mail = SmtpServer.parse(source);
        assertThat(mail.getSubject()).isEqualTo(words);
        assertThat(mail.getSentDate()).isNotNull();
        assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal())
                .isEqualTo(words + " Our coop");
        Multipart parts = (Multipart) mail.getContent();
        assertThat(parts.getBodyPart(0).getContent()).isEqualTo(text.replace("\n", "\r\n"));
        assertThat(parts.getBodyPart(1).getContent()).isEqualTo("<p>" + words + "</p>");
    }

    @ParameterizedTest
    @CsvSource({"CONFIRMED, REQUEST", "CANCELLED, CANCEL"})
    void aCalendarEntryIsAttachedAsMailProgramsTakeIt(String status, String method)
            throws Exception {
        String event =
                "SUMMARY:" + "جمعية ü ".repeat(20) + "\r\nSTATUS:" + status + "\r\n--=_mixed--\r\n";
        String entry = "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\n" + event;

        sender.send(new RenderedMail(ADA, "", "Notice", "--=_mixed", "<p>ü</p>", null, entry));

        Multipart parts = (Multipart) server.receivedFor(ADA).getFirst().getContent();
        Multipart texts = (Multipart) parts.getBodyPart(0).getContent();
        assertThat(parts.getCount()).isEqualTo(2);
        assertThat(texts.getBodyPart(0).getContent()).isEqualTo("--=_mixed");
        assertThat(texts.getBodyPart(1).getContent()).isEqualTo("<p>ü</p>");
        assertThat(parts.getBodyPart(1).getFileName()).isEqualTo("meeting.ics");
        assertThat(parts.getBodyPart(1).getContentType()).endsWith("method=" + method);
        assertThat(
                        new String(
                                parts.getBodyPart(1).getInputStream().readAllBytes(),
                                StandardCharsets.UTF_8))
                .startsWith(
                        "BEGIN:VCALENDAR\r\nMETHOD:"
                                + method
                                + "\r\nBEGIN:VEVENT\r\nORGANIZER:mailto:")
                .endsWith("\r\nATTENDEE;RSVP=FALSE:mailto:" + ADA + "\r\n" + event);
    }

    @Test
    void aSubjectCannotAddAField() throws Exception {
        sender.send(new RenderedMail(ADA, "", "Hello\r\nBcc: eve@example.org", "", "", null));

        assertThat(server.receivedFor(ADA).getFirst().getSubject())
                .isEqualTo("Hello Bcc: eve@example.org");
    }
}
