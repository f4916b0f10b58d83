package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.routing.announcement.Announcements;
import com.rechain.dao.notification.webhook.delivery.WebhookDeliveries;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates notifications of replies, mentions, reports and moderation. */
@ApplicationScoped
public class CommentEventHandler implements EventHandler {
    private static final String ADDED = "comment.added.v1";
    private static final String MENTIONS_ADDED = "comment.mentions-added.v1";
    private static final String REPORTED = "comment.reported.v1";
    private static final String MODERATED = "moderation.acted.v1";

    private final Members members;
    private final Announcements announcements;
    private final Notifications notifications;
    private final WebhookDeliveries webhooks;
    private final EventPayloads payloads;

    CommentEventHandler(
            Members members,
            Announcements announcements,
            Notifications notifications,
            WebhookDeliveries webhooks,
            EventPayloads payloads) {
        this.members = members;
        this.announcements = announcements;
        this.notifications = notifications;
        this.webhooks = webhooks;
        this.payloads = payloads;
    }

    /** The fields that are read from new and edited comments. Older events have no space. */
    record CommentFacts(
            @Nullable UUID proposalId,
            @Nullable UUID commentId,
            @Nullable UUID authorId,
            @Nullable UUID spaceId,
            @Nullable UUID parentAuthorId,
            @Nullable List<String> mentions) {}

    record ReportFacts(
            @Nullable UUID proposalId,
            @Nullable UUID spaceId,
            @Nullable UUID commentId,
            @Nullable UUID reporterId) {}

    record ModerationFacts(
            @Nullable UUID spaceId,
            @Nullable String action,
            @Nullable UUID moderatorId,
            @Nullable UUID proposalId,
            @Nullable UUID commentId,
            @Nullable UUID userId,
            @Nullable String reason) {}

    @Override
    public Set<String> types() {
        return Set.of(ADDED, MENTIONS_ADDED, REPORTED, MODERATED);
    }

    /** Skips the transaction for a comment that causes no notification and no webhook. */
    @Override
    public boolean handleWithoutTransaction(Event event) {
        if (!event.type().equals(ADDED)) {
            return false;
        }
        CommentFacts comment = payloads.read(event, CommentFacts.class);
        UUID spaceId = comment.spaceId();
        List<String> mentions = comment.mentions();
        return comment.commentId() != null
                && comment.parentAuthorId() == null
                && (mentions == null || mentions.isEmpty())
                && spaceId != null
                && !webhooks.isWanted(event, spaceId);
    }

    @Override
    public void handle(Event event) {
        switch (event.type()) {
            case ADDED -> {
                CommentFacts comment = payloads.read(event, CommentFacts.class);
                UUID spaceId = comment.spaceId();
                if (spaceId != null) {
                    webhooks.add(event, spaceId);
                    notifyOfComment(event, spaceId, comment);
                }
            }
            case MENTIONS_ADDED -> {
                CommentFacts comment = payloads.read(event, CommentFacts.class);
                notifyOfComment(event, required(comment.spaceId(), "spaceId"), comment);
            }
            case REPORTED -> notifyOfReport(event, payloads.read(event, ReportFacts.class));
            case MODERATED ->
                    notifyOfModeration(event, payloads.read(event, ModerationFacts.class));
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
    }

    private void notifyOfComment(Event event, UUID spaceId, CommentFacts comment) {
        UUID id = required(comment.commentId(), "commentId");
        UUID proposalId = required(comment.proposalId(), "proposalId");
        UUID parentAuthorId = comment.parentAuthorId();
        if (parentAuthorId != null) {
            notifications.notifyAccounts(
                    NotificationEvent.ofProposal(NotificationKind.REPLY, id, spaceId, proposalId)
                            .onComment(id)
                            .withActor(comment.authorId()),
                    members.withoutDeparted(spaceId, List.of(parentAuthorId)));
        }
        List<String> mentions = comment.mentions();
        if (mentions != null && !mentions.isEmpty()) {
            announcements.addTo(
                    NotificationEvent.ofProposal(
                                    NotificationKind.MENTION, event.id(), spaceId, proposalId)
                            .onComment(id)
                            .withActor(comment.authorId()),
                    mentions);
        }
    }

    private void notifyOfReport(Event event, ReportFacts report) {
        UUID spaceId = required(report.spaceId(), "spaceId");
        notifications.notifyAccounts(
                NotificationEvent.ofProposal(
                                NotificationKind.MODERATION,
                                event.id(),
                                spaceId,
                                required(report.proposalId(), "proposalId"))
                        .onComment(required(report.commentId(), "commentId"))
                        .withActor(report.reporterId())
                        .withVariant(Variant.COMMENT_REPORTED),
                members.moderators(spaceId));
    }

    private void notifyOfModeration(Event event, ModerationFacts facts) {
        Optional<Variant> variant = variant(required(facts.action(), "action"));
        UUID affectedUserId = facts.userId();
        if (variant.isPresent() && affectedUserId != null) {
            notifications.notifyAccounts(
                    new NotificationEvent(
                            NotificationKind.MODERATION,
                            event.id(),
                            required(facts.spaceId(), "spaceId"),
                            facts.proposalId(),
                            facts.commentId(),
                            facts.moderatorId(),
                            variant.get(),
                            facts.reason(),
                            null,
                            null),
                    List.of(affectedUserId));
        }
    }

    /** The notification variant for a moderation action; empty if it notifies no one. */
    private static Optional<Variant> variant(String action) {
        return switch (action) {
            case "COMMENT_HIDDEN", "COMMENT_SHOWN", "COMMENT_TAKEN_DOWN" ->
                    Optional.of(Variant.valueOf(action));
            case "MEMBER_MUTED" -> Optional.of(Variant.MUTED);
            case "MEMBER_UNMUTED" -> Optional.of(Variant.UNMUTED);
            default -> Optional.empty();
        };
    }
}
