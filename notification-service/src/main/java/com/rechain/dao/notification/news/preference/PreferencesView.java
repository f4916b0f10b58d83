package com.rechain.dao.notification.news.preference;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** All preferences of a person, in API responses. */
@Schema(name = "NotificationPreferences")
public record PreferencesView(
        @JsonIgnore long version,
        @Schema(description = "One for each kind, and those for single spaces.")
                List<Preference> items,
        @Schema(
                        minimum = "0",
                        maximum = "23",
                        description =
                                "The hour of my daily summary, in the time zone of my profile.")
                int summaryHour) {
    public PreferencesView {
        items = List.copyOf(items);
    }
}
