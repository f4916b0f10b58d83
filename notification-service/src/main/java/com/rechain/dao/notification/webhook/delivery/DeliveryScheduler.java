package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.webhook.WebhookConfig;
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

/** Sends the deliveries that are due, in every instance. */
@ApplicationScoped
public class DeliveryScheduler {
    private static final Logger LOG = Logger.getLogger(DeliveryScheduler.class);

    private final DueWork work;
    private final Deliveries deliveries;
    private final WebhookKeys keys;
    private final WebhookClient client;
    private final BooleanSupplier isDue;

    DeliveryScheduler(
            Deliveries deliveries, WebhookConfig config, Clock clock, Vertx vertx, DueWork work) {
        this.work = work;
        isDue = work.watch("webhooks", DeliveryRows::anyDue);
        this.deliveries = deliveries;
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
        try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
            claimed.forEach(delivery -> each.execute(() -> send(delivery)));
        }
        return !claimed.isEmpty();
    }

    private void send(ClaimedDelivery delivery) {
        try {
            deliveries.recordResult(delivery, result(delivery));
        } catch (RuntimeException e) {
            // When the lease has ended, any instance tries again.
            LOG.errorf(e, "Failed to send webhook delivery %s; will retry", delivery.id());
        }
    }

    private WebhookResult result(ClaimedDelivery delivery) {
        Optional<String> key = keys.of(delivery.spaceId());
        return key.isEmpty()
                ? new WebhookResult.Refused("Webhooks are turned off on this platform")
                : client.send(
                        new WebhookRequest(
                                delivery.url(),
                                Map.of(),
                                key.get(),
                                delivery.id(),
                                delivery.body()));
    }
}
