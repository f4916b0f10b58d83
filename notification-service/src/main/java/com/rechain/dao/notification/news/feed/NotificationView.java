package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.news.preference.NotificationKind;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A notification in API responses. */
@Schema(name = "Notification")
public record NotificationView(
        UUID id,
        NotificationKind kind,
        @Schema(
                        nullable = true,
                        description = "What exactly happened, for kinds that have several cases.")
                @Nullable Variant variant,
        @Schema(nullable = true) @Nullable UUID spaceId,
        @Schema(nullable = true) @Nullable String spaceName,
        @Schema(nullable = true) @Nullable UUID proposalId,
        @Schema(nullable = true) @Nullable String proposalTitle,
        @Schema(nullable = true, description = "When the vote ends, as it is known now.")
                @Nullable Instant endsAt,
        @Schema(nullable = true) @Nullable UUID commentId,
        @Schema(nullable = true, description = "Who did it, if it was a person.")
                @Nullable UUID actorId,
        @Schema(
                        nullable = true,
                        description =
                                "What the actor wrote about it. A withdrawal has the candidate here.")
                @Nullable String reason,
        @Schema(description = "For MEMBERSHIP_CHANGED.") @Nullable ChangedValue change,
        @Schema(description = "Since when the app shows it.") Instant shownAt,
        @Schema(nullable = true) @Nullable Instant readAt,
        @Schema(
                        description =
                                "Whether the vote has a result, or was canceled. That can be before endsAt.")
                boolean voteOver) {

    /** Builds the view. The second argument is the space, if the row lacks its name. */
    static NotificationView of(NotificationRows.FeedRow row, @Nullable SpaceName fetchedSpace) {
        Notification notification = row.notification();
        NotificationEvent news = notification.news();
        String currentName = fetchedSpace == null ? row.spaceName() : fetchedSpace.name();
        return new NotificationView(
                notification.id(),
                news.kind(),
                news.variant(),
                news.spaceId(),
                notification.knownSpaceName() == null ? currentName : notification.knownSpaceName(),
                news.proposalId(),
                row.title(),
                row.endsAt(),
                news.commentId(),
                news.actorId(),
                news.reason(),
                news.change(),
                Objects.requireNonNull(notification.shownAt(), "It is not shown"),
                notification.readAt(),
                row.voteOver());
    }
}
