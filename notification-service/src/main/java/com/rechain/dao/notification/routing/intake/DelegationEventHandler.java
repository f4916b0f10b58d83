package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.facts.copy.Delegations;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores delegations, and notifies delegates who gain or lose one. */
@ApplicationScoped
public class DelegationEventHandler implements EventHandler {
    private static final String CHANGED = "delegation.changed.v1";

    private final Delegations delegations;
    private final Notifications notifications;
    private final EventPayloads payloads;

    DelegationEventHandler(
            Delegations delegations, Notifications notifications, EventPayloads payloads) {
        this.delegations = delegations;
        this.notifications = notifications;
        this.payloads = payloads;
    }

    record DelegationFacts(
            @Nullable UUID spaceId,
            @Nullable UUID delegatorId,
            @Nullable Scope scope,
            @Nullable List<Delegate> delegates) {}

    record Scope(@Nullable String kind, @Nullable String topic, @Nullable UUID proposalId) {
        String text() {
            return required(kind, "scope.kind")
                    + (topic == null ? "" : ":" + topic)
                    + (proposalId == null ? "" : ":" + proposalId);
        }
    }

    /** A member who gets weight. */
    record Delegate(UUID delegateId) {}

    @Override
    public Set<String> types() {
        return Set.of(CHANGED);
    }

    @Override
    public void handle(Event event) {
        DelegationFacts facts = payloads.read(event, DelegationFacts.class);
        UUID spaceId = required(facts.spaceId(), "spaceId");
        UUID delegatorId = required(facts.delegatorId(), "delegatorId");
        Set<UUID> delegates =
                required(facts.delegates(), "delegates").stream()
                        .map(Delegate::delegateId)
                        .collect(Collectors.toSet());
        Delegations.Change change =
                delegations.replace(
                        spaceId, delegatorId, required(facts.scope(), "scope").text(), delegates);
        NotificationEvent news =
                NotificationEvent.ofSpace(NotificationKind.DELEGATION, event.id(), spaceId)
                        .withActor(delegatorId);
        notifications.notifyAccounts(news.withVariant(Variant.GIVEN), change.given());
        notifications.notifyAccounts(news.withVariant(Variant.TAKEN_BACK), change.takenBack());
    }
}
