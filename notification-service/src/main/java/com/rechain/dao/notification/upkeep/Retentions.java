package com.rechain.dao.notification.upkeep;

import com.rechain.dao.notification.NotificationConfig;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.webhook.WebhookConfig;
import com.rechain.dao.platform.background.schedule.Retention;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Lists the tables of this service whose rows are deleted after a time. */
@Singleton
class Retentions {
    @Produces
    Retention.Tables tables(NotificationConfig feed, MailConfig mail, WebhookConfig webhooks) {
        return Retention.Tables.of(
                Retention.hourly("notification", "created_at", feed.kept()),
                Retention.hourly("mail", "ended_at", mail.kept()),
                Retention.hourly("webhook_attempt", "started_at", webhooks.kept()),
                Retention.hourly("webhook_delivery", "created_at", webhooks.kept()));
    }
}
