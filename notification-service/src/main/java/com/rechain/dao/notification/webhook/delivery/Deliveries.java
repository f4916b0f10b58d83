package com.rechain.dao.notification.webhook.delivery;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.webhook.WebhookConfig;
import com.rechain.dao.notification.webhook.WebhookView;
import com.rechain.dao.notification.webhook.Webhooks;
import com.rechain.dao.notification.webhook.delivery.DeliveryRows.NewDelivery;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.background.webhook.WebhookResult;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.time.ExponentialBackoff;
import com.rechain.dao.tally.json.CanonicalJson;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Queues the deliveries of webhooks, and records their attempts. */
@ApplicationScoped
public class Deliveries {
    /** How far the clocks of two databases may be apart. */
    private static final Duration CLOCKS_APART = Duration.ofMinutes(1);

    private final Primary primary;
    private final Webhooks webhooks;
    private final WebhookConfig config;
    private final ExponentialBackoff pause;
    private final ObjectMapper json;
    private final MeterRegistry metrics;
    private final Clock clock;

    Deliveries(
            Primary primary,
            Webhooks webhooks,
            WebhookConfig config,
            ObjectMapper json,
            MeterRegistry metrics,
            Clock clock) {
        this.primary = primary;
        this.webhooks = webhooks;
        this.config = config;
        this.pause = new ExponentialBackoff(config.firstPause(), config.longestPause());
        this.json = json;
        this.metrics = metrics;
        this.clock = clock;
    }

    /** Queues an event for the webhooks of its space, in the current transaction. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void add(Event event, UUID spaceId) {
        List<WebhookView> interested = interested(event, spaceId);
        primary.call(connection -> {
            for (WebhookView webhook : interested) {
                DeliveryRows.add(
                        connection, delivery(event, spaceId, webhook.id()), clock.instant());
            }
            return interested.size();
        });
    }

    /** Whether a webhook of the space wants to be told of the event. */
    public boolean isWanted(Event event, UUID spaceId) {
        return !interested(event, spaceId).isEmpty();
    }

    /** An event that is read again must not reach a webhook that was added after it. */
    private List<WebhookView> interested(Event event, UUID spaceId) {
        return webhooks.of(spaceId).stream()
                .filter(webhook -> webhook.active() && webhook.events().contains(event.type()))
                .filter(webhook ->
                        webhook.createdAt().isBefore(event.occurredAt().plus(CLOCKS_APART)))
                .toList();
    }

    /** A page of the deliveries of a webhook, the newest first. */
    Page<DeliveryView> page(UUID webhookId, int limit, @Nullable String cursor) {
        UUID before = cursor == null ? null : Cursor.decode(cursor, 1).uuid(0);
        List<DeliveryView> rows =
                primary.call(
                        connection -> DeliveryRows.page(connection, webhookId, before, limit + 1));
        return Page.of(rows, limit, last -> Cursor.encode(last.id()));
    }

    /** Sends a delivery again. Returns false if the webhook has no such delivery. */
    @Transactional
    boolean sendAgain(UUID webhookId, UUID id) {
        return primary.call(
                connection -> DeliveryRows.sendAgain(connection, webhookId, id, clock.instant()));
    }

    @Transactional
    List<ClaimedDelivery> claim() {
        Instant now = clock.instant();
        // Cut to what the column can hold, because the lease is found by its end.
        Instant until = now.plus(config.lease()).truncatedTo(ChronoUnit.MICROS);
        return primary.call(
                connection -> DeliveryRows.claim(connection, now, until, config.batch()));
    }

    /** Stores the result of an attempt, and when the next one is due. */
    @Transactional
    void recordResult(ClaimedDelivery delivery, WebhookResult result) {
        Instant now = clock.instant();
        boolean again = result instanceof WebhookResult.Unsure && delivery.tries() < config.tries();
        DeliveryState state =
                result instanceof WebhookResult.Done
                        ? DeliveryState.DONE
                        : again ? DeliveryState.WAITING : DeliveryState.FAILED;
        metrics.counter("dao.webhooks", "state", state.name()).increment();
        Instant next = again ? now.plus(pause.after(delivery.tries())) : null;
        primary.call(connection -> {
            DeliveryRows.end(connection, delivery, result, state, next, now);
            return delivery;
        });
    }

    private NewDelivery delivery(Event event, UUID spaceId, UUID webhookId) {
        UUID id = Ids.next();
        return new NewDelivery(
                id, webhookId, spaceId, event.id(), event.type(), body(event, spaceId, id));
    }

    private String body(Event event, UUID spaceId, UUID id) {
        try {
            return CanonicalJson.text(
                    json.createObjectNode()
                            .put("deliveryId", id.toString())
                            .put("event", event.type())
                            .put("occurredAt", event.occurredAt().toString())
                            .put("spaceId", spaceId.toString())
                            .set("data", json.readTree(event.payload())));
        } catch (JsonProcessingException e) {
            throw new PoisonEventException("its payload is not JSON", e);
        }
    }
}
