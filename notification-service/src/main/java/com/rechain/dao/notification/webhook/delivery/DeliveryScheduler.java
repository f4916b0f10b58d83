package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.webhook.WebhookConfig;
import com.rechain.dao.notification.webhook.WebhookFormat;
import com.rechain.dao.notification.webhook.chat.ChatMessages;
import com.rechain.dao.notification.webhook.chat.DiscordFormat;
import com.rechain.dao.notification.webhook.chat.SlackFormat;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.background.webhook.AddressGuard;
import com.rechain.dao.platform.background.webhook.WebhookClient;
import com.rechain.dao.platform.background.webhook.WebhookKeys;
import com.rechain.dao.platform.background.webhook.WebhookRequest;
import com.rechain.dao.platform.background.webhook.WebhookResult;
import io.quarkus.scheduler.Scheduled;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/** Sends the webhook deliveries that are due, in every instance. */
@ApplicationScoped
public class DeliveryScheduler {
    private static final Logger LOG = Logger.getLogger(DeliveryScheduler.class);

    private final DueWork work;
    private final WebhookDeliveries deliveries;
    private final ChatMessages messages;
    private final WebhookKeys keys;
    private final WebhookClient client;
    private final BooleanSupplier isDue;

    DeliveryScheduler(
            WebhookDeliveries deliveries,
            ChatMessages messages,
            WebhookConfig config,
            Clock clock,
            Vertx vertx,
            DueWork work) {
        this.work = work;
        isDue = work.watch("webhooks", DeliveryClaimRows::anyDue);
        this.deliveries = deliveries;
        this.messages = messages;
        this.keys = new WebhookKeys(config.secret().map(String::valueOf));
        this.client =
                new WebhookClient(
                        new AddressGuard(config.privateHosts().orElse(Set.of())),
                        config.timeout(),
                        clock,
                        vertx);
    }

    @PreDestroy
    void close() {
        client.close();
    }

    @Scheduled(
            identity = "look for due webhooks",
            every = "${dao.webhook.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (isDue.getAsBoolean()) {
            work.drain(this::sendDue);
        }
    }

    private boolean sendDue() {
        List<ClaimedDelivery> claimed = deliveries.claim();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            claimed.forEach(delivery -> executor.execute(() -> send(delivery)));
        }
        return !claimed.isEmpty();
    }

    private void send(ClaimedDelivery delivery) {
        try {
            deliveries.recordResult(delivery, attemptDelivery(delivery));
        } catch (RuntimeException e) {
            // When the lease has ended, any instance tries again.
            LOG.errorf(e, "Failed to send webhook delivery %s; will retry", delivery.id());
        }
    }

    private WebhookResult attemptDelivery(ClaimedDelivery delivery) {
        Optional<String> key = keys.of(delivery.spaceId());
        if (key.isEmpty()) {
            return new WebhookResult.Refused("Webhooks are turned off on this platform");
        }
        ClaimedDelivery.Target target = delivery.target();
        if (target.format().isChat() && !target.active()) {
            return new WebhookResult.Refused("The webhook is switched off");
        }
        String body;
        try {
            body = body(delivery);
        } catch (RuntimeException e) {
            LOG.warnf(e, "Failed to write the chat message of delivery %s", delivery.id());
            return new WebhookResult.Unsure("The facts for the message cannot be read");
        }
        String url =
                target.format() == WebhookFormat.DISCORD
                        ? DiscordFormat.url(target.url())
                        : target.url();
        return client.send(new WebhookRequest(url, Map.of(), key.get(), delivery.id(), body));
    }

    private String body(ClaimedDelivery delivery) {
        Language language = delivery.target().language();
        return switch (delivery.target().format()) {
            case JSON -> delivery.body();
            case DISCORD -> DiscordFormat.body(messages.of(delivery.body(), language));
            case SLACK -> SlackFormat.body(messages.of(delivery.body(), language));
        };
    }
}
