package com.rechain.dao.notification.news.preference;

import jakarta.validation.constraints.NotNull;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A person's preference for one kind of notification. */
@Schema(name = "NotificationPreference")
public record Preference(
        @NotNull NotificationKind kind,
        @Schema(
                        nullable = true,
                        description =
                                "The space for which it holds. Null for all spaces without a preference of their own.")
                @Nullable UUID spaceId,
        @NotNull @Schema(description = "When the app shows it.") Timing app,
        @NotNull @Schema(description = "When it is mailed.") Timing mail) {}
