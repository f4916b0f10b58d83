package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.mail.render.RenderedMail;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.brand.BrandName;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;

/** Adds the envelope and the headers to a rendered mail, and sends it over SMTP. */
@ApplicationScoped
public class MailSender {
    private final SmtpClient client;
    private final Clock clock;
    private final Optional<MailAddress> from;
    private final String name;

    MailSender(SmtpClient client, MailConfig config, BrandConfig brand, Clock clock) {
        this.client = client;
        this.clock = clock;
        this.from = MailAddress.parse(MailHeaders.address(config.from()));
        this.name = MailHeaders.name(config.from(), brand.name().orElse(BrandName.DEFAULT).text());
    }

    /** Sends {@code rendered}. Blocks until the server has accepted it, or the try has failed. */
    public SendResult send(UUID mailId, RenderedMail rendered, SendListener listener) {
        if (from.isEmpty()) {
            return new SendResult.Paused("dao.mail.from (DAO_MAIL_FROM) is not an address", false);
        }
        Optional<MailAddress> to = MailAddress.parse(rendered.address());
        if (to.isEmpty()) {
            return new SendResult.Refused("The address is not valid");
        }
        String field = MailHeaders.of(from.get().text(), name, rendered.senderPrefix());
        return client.send(
                new MimeMail(mailId, clock.instant(), from.get(), field, to.get(), rendered),
                listener);
    }
}
