package com.rechain.dao.notification.support;

import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/** The mails that the service has sent to its mailbox in memory. */
public record SentMails(MockMailbox mailbox) {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Waits for the mail to an address whose subject has these words. */
    public Mail await(String address, String words) {
        return Awaitility.await()
                .atMost(LIMIT)
                .until(
                        () ->
                                List.copyOf(mailbox.getMailsSentTo(address)).stream()
                                        .filter(mail -> mail.getSubject().contains(words))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Saves a mail in {@code target/mails}, for people who want to look at it. */
    public static Mail saved(String name, Mail mail) {
        try {
            Path folder = Files.createDirectories(Path.of("target", "mails"));
            Files.writeString(folder.resolve(name + ".html"), mail.getHtml());
            Files.writeString(
                    folder.resolve(name + ".txt"), mail.getSubject() + "\n\n" + mail.getText());
            return mail;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
