package com.rechain.dao.notification.webhook.delivery;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.webhook.ChatUrlMask;
import com.rechain.dao.notification.webhook.WebhookConfig;
import com.rechain.dao.notification.webhook.WebhookEvents;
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
import jakarta.enterprise.event.Observes;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Queues the deliveries of webhooks, and records their attempts. */
@ApplicationScoped
public class WebhookDeliveries {
    /** The maximum clock skew between two databases. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private final Primary primary;
    private final Webhooks webhooks;
    private final WebhookConfig config;
    private final ExponentialBackoff backoff;
    private final ObjectMapper json;
    private final MeterRegistry metrics;
    private final Clock clock;

    WebhookDeliveries(
            Primary primary,
            Webhooks webhooks,
            WebhookConfig config,
            ObjectMapper json,
            MeterRegistry metrics,
            Clock clock) {
        this.primary = primary;
        this.webhooks = webhooks;
        this.config = config;
        this.backoff = new ExponentialBackoff(config.firstPause(), config.longestPause());
        this.json = json;
        this.metrics = metrics;
        this.clock = clock;
    }

    /** Queues an event for the webhooks of its space, in the current transaction. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void add(Event event, UUID spaceId) {
        List<WebhookView> interested = subscribed(event, spaceId);
        primary.call(connection -> {
            for (WebhookView webhook : interested) {
                DeliveryRows.add(
                        connection, delivery(event, spaceId, webhook.id()), clock.instant());
            }
            return interested.size();
        });
    }

    /** Queues the test message of a chat, in the transaction that saves its webhook. */
    void addTest(@Observes Webhooks.ChatSaved saved) {
        UUID id = Ids.next();
        Instant now = clock.instant();
        String body = body(WebhookEvents.TEST, now, "{}", saved.spaceId(), id);
        NewDelivery test =
                new NewDelivery(
                        id, saved.webhookId(), saved.spaceId(), id, WebhookEvents.TEST, body);
        primary.call(connection -> DeliveryRows.add(connection, test, now));
    }

    /** Whether any active webhook of the space subscribes to the event. */
    public boolean isWanted(Event event, UUID spaceId) {
        return !subscribed(event, spaceId).isEmpty();
    }

    /** The subscribed webhooks. A replayed event must not reach a webhook added after it. */
    private List<WebhookView> subscribed(Event event, UUID spaceId) {
        return webhooks.listOfSpace(spaceId).stream()
                .filter(webhook -> webhook.active() && webhook.events().contains(event.type()))
                .filter(webhook ->
                        webhook.createdAt().isBefore(event.occurredAt().plus(MAX_CLOCK_SKEW)))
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
        // The lease is identified by its end, so cut that to the column's precision.
        Instant until = now.plus(config.lease()).truncatedTo(ChronoUnit.MICROS);
        return primary.call(
                connection -> DeliveryClaimRows.claim(connection, now, until, config.batch()));
    }

    /** Stores the result of an attempt, and when the next one is due. */
    @Transactional
    void recordResult(ClaimedDelivery delivery, WebhookResult result) {
        Instant now = clock.instant();
        boolean willRetry =
                result instanceof WebhookResult.Unsure && delivery.tries() < config.tries();
        DeliveryState state =
                result instanceof WebhookResult.Done
                        ? DeliveryState.DONE
                        : willRetry ? DeliveryState.WAITING : DeliveryState.FAILED;
        metrics.counter("dao.webhooks", "state", state.name()).increment();
        ClaimedDelivery.Target target = delivery.target();
        boolean isChat = target.format().isChat();
        Duration requestedPause = isChat ? applyChatResponse(target, result, now) : Duration.ZERO;
        Instant nextAttemptAt =
                willRetry
                        ? now.plus(
                                Collections.max(
                                        List.of(requestedPause, backoff.after(delivery.tries()))))
                        : null;
        String detail =
                isChat ? ChatUrlMask.withoutSecret(result.detail(), target.url()) : result.detail();
        primary.call(connection ->
                DeliveryRows.end(connection, delivery, result, detail, state, nextAttemptAt, now));
    }

    /**
     * Switches off a webhook whose chat is gone, or pauses it after a Retry-After. Chats block
     * senders that ignore this, which would affect all spaces.
     *
     * @return the pause; zero if there is none
     */
    private Duration applyChatResponse(
            ClaimedDelivery.Target chat, WebhookResult result, Instant now) {
        if (result instanceof WebhookResult.Refused refused && refused.gone()) {
            webhooks.switchOff(chat.id(), chat.version());
        }
        if (result instanceof WebhookResult.Unsure unsure && unsure.retryAfter().isPositive()) {
            Duration requestedPause =
                    Collections.min(List.of(unsure.retryAfter(), config.longestPause()));
            webhooks.delayDeliveries(chat.id(), chat.version(), now.plus(requestedPause));
            return requestedPause;
        }
        return Duration.ZERO;
    }

    private NewDelivery delivery(Event event, UUID spaceId, UUID webhookId) {
        UUID id = Ids.next();
        return new NewDelivery(
                id,
                webhookId,
                spaceId,
                event.id(),
                event.type(),
                body(event.type(), event.occurredAt(), event.payload(), spaceId, id));
    }

    private String body(String type, Instant occurredAt, String payload, UUID spaceId, UUID id) {
        try {
            return CanonicalJson.text(
                    json.createObjectNode()
                            .put("deliveryId", id.toString())
                            .put("event", type)
                            .put("occurredAt", occurredAt.toString())
                            .put("spaceId", spaceId.toString())
                            .set("data", json.readTree(payload)));
        } catch (JsonProcessingException e) {
            throw new PoisonEventException("its payload is not JSON", e);
        }
    }
}
