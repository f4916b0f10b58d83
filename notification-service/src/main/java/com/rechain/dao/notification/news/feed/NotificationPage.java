package com.rechain.dao.notification.news.feed;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One page of a person's notifications. */
@JsonInclude(JsonInclude.Include.ALWAYS)
@Schema(name = "NotificationPage")
public record NotificationPage(
        List<NotificationView> items,
        @Schema(nullable = true) @Nullable String nextCursor,
        @Schema(description = "How many are unread in all; 100 means 100 or more.") int unread) {
    public NotificationPage {
        items = List.copyOf(items);
    }
}
