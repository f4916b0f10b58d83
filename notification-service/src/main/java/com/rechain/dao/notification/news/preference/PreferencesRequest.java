package com.rechain.dao.notification.news.preference;

import com.rechain.dao.platform.problem.FieldError;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to replace all preferences of a person. */
@Schema(name = "NotificationPreferencesRequest")
public record PreferencesRequest(
        @NotNull
                @Size(max = MAX_ENTRIES)
                @Schema(description = "Kinds that are missing are set back to their defaults.")
                List<@NotNull @Valid Preference> items,
        @Min(0)
                @Max(23)
                @Schema(
                        nullable = true,
                        description =
                                "The hour of my daily summary, in the time zone of my profile. Null for the default.")
                @Nullable Integer summaryHour) {
    static final int MAX_ENTRIES = 1_000;

    /** Returns an error if two preferences have the same kind and space. */
    Optional<FieldError> error() {
        Set<List<Object>> seen = new HashSet<>();
        for (int i = 0; i < items.size(); i++) {
            Preference item = items.get(i);
            Object space = item.spaceId() == null ? "" : item.spaceId();
            if (!seen.add(List.of(item.kind(), space))) {
                return Optional.of(
                        new FieldError(
                                "items[" + i + "]",
                                "distinct",
                                "There are two preferences for the same kind and space."));
            }
        }
        return Optional.empty();
    }
}
