package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.facts.copy.Delegations;
import com.rechain.dao.notification.facts.copy.LastSeenSpaceNames;
import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.mail.check.InvitationCheck;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.webhook.Webhooks;
import com.rechain.dao.notification.webhook.delivery.WebhookDeliveries;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the members of spaces, and creates notifications of invitations, requests to join,
 * decisions, changes and removals.
 */
@ApplicationScoped
public class MemberEventHandler implements EventHandler {
    private static final String CHANGED = "membership.changed.v1";
    private static final String INVITED = "member.invited.v1";
    private static final String REQUESTED = "member.requested.v1";
    private static final String ADMITTED = "member.admitted.v1";
    private static final String REFUSED = "member.refused.v1";
    private static final String REMOVED = "member.removed.v1";

    private final Members members;
    private final LastSeenSpaceNames names;
    private final Delegations delegations;
    private final Notifications notifications;
    private final InvitationCheck invitations;
    private final WebhookDeliveries deliveries;
    private final Webhooks endpoints;
    private final EventPayloads payloads;

    MemberEventHandler(
            Members members,
            LastSeenSpaceNames names,
            Delegations delegations,
            Notifications notifications,
            InvitationCheck invitations,
            WebhookDeliveries deliveries,
            Webhooks endpoints,
            EventPayloads payloads) {
        this.members = members;
        this.names = names;
        this.delegations = delegations;
        this.notifications = notifications;
        this.invitations = invitations;
        this.deliveries = deliveries;
        this.endpoints = endpoints;
        this.payloads = payloads;
    }

    /** The fields that are read from all these events. */
    record MemberFacts(
            @Nullable UUID spaceId,
            @Nullable UUID userId,
            @Nullable String role,
            @Nullable String state,
            @Nullable String weight,
            @Nullable PreviousMembership before,
            @Nullable UUID invitedBy,
            @Nullable UUID linkId,
            @Nullable UUID admittedBy,
            @Nullable UUID refusedBy,
            @Nullable UUID removedBy,
            @Nullable String message,
            @Nullable String reason,
            @Nullable Boolean banned,
            @Nullable Boolean joined,
            @Nullable Instant effectiveAt,
            @Nullable Instant admittedAt) {}

    @Override
    public Set<String> types() {
        return Set.of(CHANGED, INVITED, REQUESTED, ADMITTED, REFUSED, REMOVED);
    }

    @Override
    public void handle(Event event) {
        MemberFacts facts = payloads.read(event, MemberFacts.class);
        UUID spaceId = required(facts.spaceId(), "spaceId");
        UUID userId = required(facts.userId(), "userId");
        if (event.type().equals(REMOVED)) {
            endpoints.pauseAllBy(spaceId, userId);
        }
        switch (event.type()) {
            case CHANGED -> {
                change(event, spaceId, userId, facts);
                deliveries.add(event, spaceId);
            }
            case INVITED ->
                    invitations.notifyInvitee(
                            NotificationEvent.ofSpace(NotificationKind.INVITED, event.id(), spaceId)
                                    .withActor(facts.invitedBy())
                                    .withReason(nullIfBlank(facts.message()))
                                    .withLink(facts.linkId()),
                            userId);
            case REQUESTED -> {
                names.renew(spaceId, userId);
                notifications.notifyAccounts(
                        NotificationEvent.ofSpace(
                                        NotificationKind.JOIN_REQUESTED, event.id(), spaceId)
                                .withActor(userId)
                                .withReason(nullIfBlank(facts.message())),
                        members.admins(spaceId));
            }
            case ADMITTED ->
                    notifications.notifyAccounts(
                            joined(spaceId, required(facts.admittedAt(), "admittedAt"))
                                    .withActor(facts.admittedBy()),
                            List.of(userId));
            case REFUSED ->
                    notifications.notifyAccounts(
                            NotificationEvent.ofSpace(
                                            NotificationKind.MODERATION, event.id(), spaceId)
                                    .withActor(facts.refusedBy())
                                    .withVariant(Variant.REFUSED),
                            List.of(userId));
            case REMOVED -> notifyOfRemoval(event, spaceId, userId, facts);
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
    }

    private void notifyOfRemoval(Event event, UUID spaceId, UUID userId, MemberFacts facts) {
        names.saveIfAbsent(spaceId, userId);
        notifications.notifyAccounts(
                NotificationEvent.ofSpace(NotificationKind.MODERATION, event.id(), spaceId)
                        .withActor(facts.removedBy())
                        .withVariant(
                                Boolean.TRUE.equals(facts.banned())
                                        ? Variant.BANNED
                                        : Variant.REMOVED)
                        .withReason(nullIfBlank(facts.reason())),
                List.of(userId));
    }

    private void change(Event event, UUID spaceId, UUID userId, MemberFacts facts) {
        boolean active = required(facts.state(), "state").equals("ACTIVE");
        members.store(spaceId, userId, required(facts.role(), "role"), active);
        if (!active) {
            names.saveIfAbsent(spaceId, userId);
            notifications.notifyAccounts(
                    NotificationEvent.ofSpace(NotificationKind.DELEGATION, event.id(), spaceId)
                            .withActor(userId)
                            .withVariant(Variant.TAKEN_BACK),
                    delegations.removeAllOf(spaceId, userId));
        } else if (Boolean.TRUE.equals(facts.joined())) {
            names.delete(spaceId, userId);
            notifications.notifyAccounts(
                    joined(spaceId, required(facts.effectiveAt(), "effectiveAt")), List.of(userId));
        } else if (facts.before() != null) {
            facts.before()
                    .changeEvents(
                            event.id(),
                            spaceId,
                            required(facts.role(), "role"),
                            required(facts.weight(), "weight"))
                    .forEach(news -> notifications.notifyAccounts(news, List.of(userId)));
        }
    }

    /** Derives the subject from the time, so that both events of an admission notify only once. */
    private static NotificationEvent joined(UUID spaceId, Instant at) {
        UUID subject =
                UUID.nameUUIDFromBytes((spaceId + " " + at).getBytes(StandardCharsets.UTF_8));
        return NotificationEvent.ofSpace(NotificationKind.JOINED, subject, spaceId);
    }

    private static @Nullable String nullIfBlank(@Nullable String text) {
        return text == null || text.isBlank() ? null : text;
    }
}
