package com.rechain.dao.notification.mail;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Warns in production if no mail is sent, or if mails have a sender that cannot exist. */
@ApplicationScoped
public class MailConfigCheck implements ProductionCheck {
    private final MailConfig config;

    MailConfigCheck(MailConfig config) {
        this.config = config;
    }

    @Override
    public List<Finding> findings() {
        if (!config.enabled()) {
            return List.of(
                    Finding.warnUnlessTrial(
                            "dao.mail.enabled (DAO_MAIL_ENABLED) is false: no mail is sent, not even to confirm an address or to choose a new password"));
        }
        return config.from().replaceAll(">$", "").endsWith("@localhost")
                ? List.of(
                        Finding.warnUnlessTrial(
                                "dao.mail.from (DAO_MAIL_FROM) is "
                                        + config.from()
                                        + ": mail servers will refuse it. Set an address of your domain"))
                : List.of();
    }
}
