package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Notifies trustees (the key holders of secret votes) that they are needed: to generate their
 * shared key, or to decrypt a result.
 */
@ApplicationScoped
public class TrusteeEventHandler implements EventHandler {
    private final Notifications notifications;
    private final EventPayloads payloads;

    TrusteeEventHandler(Notifications notifications, EventPayloads payloads) {
        this.notifications = notifications;
        this.payloads = payloads;
    }

    record TrusteeFacts(
            @Nullable UUID spaceId,
            @Nullable Variant task,
            @Nullable List<UUID> userIds,
            @Nullable UUID proposalId) {}

    @Override
    public Set<String> types() {
        return Set.of("trustees.asked.v1");
    }

    @Override
    public void handle(Event event) {
        TrusteeFacts facts = payloads.read(event, TrusteeFacts.class);
        UUID spaceId = required(facts.spaceId(), "spaceId");
        UUID proposalId = facts.proposalId();
        NotificationEvent news =
                proposalId == null
                        ? NotificationEvent.ofSpace(NotificationKind.TRUSTEE, event.id(), spaceId)
                        : NotificationEvent.ofProposal(
                                NotificationKind.TRUSTEE, event.id(), spaceId, proposalId);
        notifications.notifyAccounts(
                news.withVariant(required(facts.task(), "task")),
                required(facts.userIds(), "userIds"));
    }
}
