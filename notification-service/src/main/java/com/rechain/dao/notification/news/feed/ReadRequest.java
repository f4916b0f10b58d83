package com.rechain.dao.notification.news.feed;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Which notifications were read: some by their ids, or all until an instant. */
@Schema(name = "NotificationsRead")
public record ReadRequest(
        @Size(min = 1, max = 100)
                @Schema(nullable = true, description = "The ids of those that were read.")
                @Nullable List<@NotNull UUID> ids,
        @Schema(
                        nullable = true,
                        description =
                                "Marks all that the app showed until then. Send the shownAt of the newest one.")
                @Nullable Instant until) {}
