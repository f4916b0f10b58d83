package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.render.RenderedMail;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.Mailer;
import io.quarkus.test.Mock;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Puts the mails of tests into {@code MockMailbox}, unless a test has an SMTP server. */
@Mock
@Singleton
class MailboxClient extends SmtpClient {
    private final Mailer mailbox;
    private final boolean inMemory;

    MailboxClient(
            MailConfig config,
            SmtpOAuthTokens tokens,
            Mailer mailbox,
            @ConfigProperty(name = "dao.public-url") String publicUrl,
            @ConfigProperty(name = "quarkus.mailer.mock", defaultValue = "true") boolean inMemory) {
        super(config, tokens, publicUrl);
        this.mailbox = mailbox;
        this.inMemory = inMemory;
    }

    @Override
    SendResult send(MimeMail mail, SendListener listener) {
        if (!inMemory) {
            return super.send(mail, listener);
        }
        RenderedMail rendered = mail.rendered();
        Mail copy =
                Mail.withText(mail.to().text(), rendered.subject(), rendered.text())
                        .setHtml(rendered.html())
                        .setFrom(mail.fromField());
        mail.headers().forEach(copy::addHeader);
        if (rendered.calendar() != null) {
            copy.addAttachment(
                    "meeting.ics",
                    rendered.calendar().getBytes(StandardCharsets.UTF_8),
                    "text/calendar");
        }
        // The mailbox is not thread-safe.
        synchronized (this) {
            mailbox.send(copy);
        }
        return new SendResult.Sent();
    }
}
