package com.rechain.dao.notification.webhook;

import com.rechain.dao.platform.background.webhook.WebhookUrl;
import com.rechain.dao.platform.problem.FieldError;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to add or change a webhook. */
@Schema(name = "WebhookRequest")
public record SpaceWebhookRequest(
        @NotNull
                @Size(min = 1, max = WebhookUrl.MAX_LENGTH)
                @Schema(examples = "https://example.org/hook")
                String url,
        @NotNull
                @Size(min = 1, max = 50)
                @Schema(description = "Event types, such as proposal.concluded.v1.")
                Set<@NotNull String> events,
        @Schema(nullable = true, description = "With false, nothing is sent. By default true.")
                @Nullable Boolean active) {

    boolean isActive() {
        return active == null || active;
    }

    /** The rule that the webhook breaks, if any. */
    Optional<FieldError> error(Predicate<String> plainHost) {
        Set<String> unknown = new TreeSet<>(events);
        unknown.removeAll(WebhookEvents.ALL);
        return unknown.isEmpty()
                ? WebhookUrl.check("url", url, plainHost)
                : Optional.of(
                        new FieldError(
                                "events",
                                "known-event",
                                "There is no event %s. There are: %s."
                                        .formatted(
                                                unknown.iterator().next(),
                                                String.join(
                                                        ", ", new TreeSet<>(WebhookEvents.ALL)))));
    }
}
