package com.rechain.dao.notification.webhook;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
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

    Webhooks(Primary primary, WebhookConfig config, Clock clock) {
        this.primary = primary;
        this.config = config;
        this.clock = clock;
    }

    public List<WebhookView> of(UUID spaceId) {
        return primary.call(connection -> WebhookRows.of(connection, spaceId));
    }

    public Optional<WebhookView> find(UUID spaceId, UUID id) {
        return primary.call(connection -> WebhookRows.find(connection, spaceId, id));
    }

    @Transactional
    WebhookOutcome add(UUID spaceId, UUID userId, SpaceWebhookRequest request) {
        Optional<FieldError> error = request.error(this::isPlain);
        if (error.isPresent()) {
            return new WebhookOutcome.Malformed(error.get());
        }
        if (config.secret().isEmpty()) {
            return new WebhookOutcome.TurnedOff();
        }
        if (of(spaceId).size() >= config.perSpace()) {
            return new WebhookOutcome.TooMany(config.perSpace());
        }
        WebhookView webhook =
                new WebhookView(
                        Ids.next(),
                        spaceId,
                        request.url(),
                        request.events().stream().sorted().toList(),
                        request.isActive(),
                        0,
                        userId,
                        clock.instant().truncatedTo(ChronoUnit.MICROS));
        primary.call(connection -> {
            WebhookRows.add(connection, webhook);
            return webhook;
        });
        return new WebhookOutcome.Stored(webhook);
    }

    @Transactional
    WebhookOutcome change(UUID spaceId, UUID id, String ifMatch, SpaceWebhookRequest request) {
        Optional<FieldError> error = request.error(this::isPlain);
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
        WebhookView wanted = changed(before, request, before.version());
        return primary.call(connection -> WebhookRows.change(connection, wanted))
                ? new WebhookOutcome.Stored(changed(before, request, before.version() + 1))
                : new WebhookOutcome.Stale();
    }

    /** Pauses the webhooks that a person has added: they may lead to this person's own server. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void pauseAllBy(UUID spaceId, UUID userId) {
        primary.call(connection -> WebhookRows.pause(connection, spaceId, userId));
    }

    /** Removes a webhook with its deliveries. Returns false if there is none. */
    @Transactional
    boolean remove(UUID spaceId, UUID id) {
        return primary.call(connection -> WebhookRows.remove(connection, spaceId, id));
    }

    private static WebhookView changed(
            WebhookView before, SpaceWebhookRequest request, long version) {
        return new WebhookView(
                before.id(),
                before.spaceId(),
                request.url(),
                request.events().stream().sorted().toList(),
                request.isActive(),
                version,
                before.createdBy(),
                before.createdAt());
    }

    private boolean isPlain(String host) {
        return config.plainHosts().orElse(Set.of()).contains(host);
    }
}
