package com.rechain.dao.notification.webhook;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Changes the webhooks of spaces. The rights of the caller have already been checked. */
@ApplicationScoped
public class Webhooks {
    private final Primary primary;
    private final WebhookConfig config;
    private final Clock clock;
    private final Event<ChatSaved> savedChats;

    Webhooks(Primary primary, WebhookConfig config, Clock clock, Event<ChatSaved> savedChats) {
        this.primary = primary;
        this.config = config;
        this.clock = clock;
        this.savedChats = savedChats;
    }

    /** An active webhook of a chat was saved. Observers run in the same transaction. */
    public record ChatSaved(UUID spaceId, UUID webhookId) {}

    public List<WebhookView> listOfSpace(UUID spaceId) {
        return primary.call(connection -> WebhookRows.listOfSpace(connection, spaceId));
    }

    public Optional<WebhookView> find(UUID spaceId, UUID id) {
        return primary.call(connection -> WebhookRows.find(connection, spaceId, id));
    }

    @Transactional
    WebhookOutcome add(UUID spaceId, UUID userId, SpaceWebhookRequest request) {
        WebhookView defaults = defaults(spaceId, userId);
        Optional<FieldError> error =
                request.error(this::allowsPlainHttp).or(() -> request.chatError(defaults));
        if (error.isPresent()) {
            return new WebhookOutcome.Malformed(error.get());
        }
        if (config.secret().isEmpty()) {
            return new WebhookOutcome.TurnedOff();
        }
        if (listOfSpace(spaceId).size() >= config.perSpace()) {
            return new WebhookOutcome.TooMany(config.perSpace());
        }
        WebhookView webhook = request.applyTo(defaults, 0);
        primary.call(
                connection -> WebhookRows.add(connection, webhook, request.newChatUrl(defaults)));
        return fireIfActiveChat(webhook);
    }

    @Transactional
    WebhookOutcome change(UUID spaceId, UUID id, String ifMatch, SpaceWebhookRequest request) {
        Optional<FieldError> error = request.error(this::allowsPlainHttp);
        if (error.isPresent()) {
            return new WebhookOutcome.Malformed(error.get());
        }
        Optional<WebhookView> found = find(spaceId, id);
        if (found.isEmpty()) {
            return new WebhookOutcome.NoSuchWebhook(id);
        }
        WebhookView before = found.get();
        if (!new EntityTag(before.version()).isNamedBy(ifMatch)) {
            return new WebhookOutcome.Stale();
        }
        Optional<FieldError> chatError = request.chatError(before);
        if (chatError.isPresent()) {
            return new WebhookOutcome.Malformed(chatError.get());
        }
        WebhookView wanted = request.applyTo(before, before.version() + 1);
        return primary.call(connection ->
                WebhookRows.change(connection, wanted, request.newChatUrl(before)))
                ? fireIfActiveChat(wanted)
                : new WebhookOutcome.Stale();
    }

    /** Pauses the webhooks that a person has added: they may lead to this person's own server. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void pauseAllBy(UUID spaceId, UUID userId) {
        primary.call(connection -> WebhookRows.pause(connection, spaceId, userId));
    }

    /** Switches off a webhook whose chat is gone, unless it has changed since that version. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void switchOff(UUID id, long version) {
        primary.call(connection -> WebhookRows.switchOff(connection, id, version));
    }

    /** Delays all deliveries of a webhook, unless it has changed since that version. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void delayDeliveries(UUID id, long version, Instant until) {
        primary.call(connection -> WebhookRows.delayDeliveries(connection, id, version, until));
    }

    /** Removes a webhook with its deliveries. Returns false if there is none. */
    @Transactional
    boolean remove(UUID spaceId, UUID id) {
        return primary.call(connection -> WebhookRows.remove(connection, spaceId, id));
    }

    private WebhookOutcome fireIfActiveChat(WebhookView webhook) {
        if (webhook.format().isChat() && webhook.active()) {
            savedChats.fire(new ChatSaved(webhook.spaceId(), webhook.id()));
        }
        return new WebhookOutcome.Stored(webhook);
    }

    private WebhookView defaults(UUID spaceId, UUID userId) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        return new WebhookView(
                Ids.next(),
                spaceId,
                "",
                WebhookFormat.JSON,
                Language.EN.code(),
                List.of(),
                true,
                false,
                0,
                userId,
                now);
    }

    private boolean allowsPlainHttp(String host) {
        return config.plainHosts().orElse(Set.of()).contains(host);
    }
}
