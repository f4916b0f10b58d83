package com.rechain.dao.notification.mail.sending;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.letter.Letter;
import com.rechain.dao.notification.mail.queue.MailResult;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.brand.BrandName;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.reactive.ReactiveMailer;
import io.vertx.ext.mail.SMTPException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** Sends letters over SMTP, each once and without retries. */
@ApplicationScoped
class MailSender {
    // The mailbox does not exist, has moved, or has an impossible name (RFC 5321, 4.2.3).
    private static final Set<Integer> NO_SUCH_MAILBOX = Set.of(550, 551, 553);
    // Servers also use these codes if they do not accept mail from us (RFC 3463, 3.8).
    private static final String POLICY = "5.7.";
    private static final int DEEPEST = 20;
    // Servers repeat the address in their answer. It must not stay in the log and the database.
    private static final Pattern ADDRESS = Pattern.compile("[^\\s<>\"'(),:;]+@[^\\s<>\"'(),:;]+");

    private final ReactiveMailer mailer;
    private final MailConfig config;
    private final String platform;
    private final String host;

    MailSender(ReactiveMailer mailer, MailConfig config, BrandConfig brand) {
        this.mailer = mailer;
        this.config = config;
        this.platform = brand.name().orElse(BrandName.DEFAULT).text();
        this.host = config.from().replaceAll("^.*@|>.*$", "");
    }

    /** Sends {@code letter}. Blocks until the server has accepted or refused it. */
    MailResult send(UUID mailId, Letter letter) {
        try {
            mailer.send(mail(mailId, letter)).await().atMost(config.timeout());
            return new MailResult.Sent();
        } catch (RuntimeException e) {
            return resultOf(e);
        }
    }

    private Mail mail(UUID mailId, Letter letter) {
        Mail mail =
                new Mail()
                        .setFrom(Sender.of(config.from(), platform, letter.senderPrefix()))
                        .addTo(letter.address())
                        .setSubject(Sender.subject(letter.subject()))
                        .setText(letter.text())
                        .setHtml(letter.html())
                        // The same for every try, so that a mail program can recognize a double.
                        .addHeader("Message-ID", "<" + mailId + "@" + host + ">")
                        .addHeader("Auto-Submitted", "auto-generated");
        String unsubscribeUrl = letter.unsubscribeUrl();
        return unsubscribeUrl == null
                ? mail
                : mail.addHeader("List-Unsubscribe", "<" + unsubscribeUrl + ">")
                        .addHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
    }

    static MailResult resultOf(Throwable failure) {
        int depth = 0;
        for (Throwable cause = failure;
                cause != null && depth < DEEPEST;
                cause = cause.getCause(), depth++) {
            if (cause instanceof SMTPException smtp && isRefusal(smtp)) {
                return new MailResult.Refused(withoutAddresses(String.valueOf(smtp.getMessage())));
            }
            if (cause instanceof IllegalArgumentException) {
                return new MailResult.Refused("The address is not valid");
            }
        }
        return new MailResult.Delayed(withoutAddresses(failure.toString()));
    }

    private static String withoutAddresses(String answer) {
        return ADDRESS.matcher(answer).replaceAll("…");
    }

    private static boolean isRefusal(SMTPException answer) {
        return NO_SUCH_MAILBOX.contains(answer.getReplyCode())
                && answer.getReplyMessages().stream().noneMatch(line -> line.contains(POLICY));
    }
}
