package com.rechain.dao.notification.webhook;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A webhook of a space, in API responses. */
@Schema(name = "Webhook")
public record WebhookView(
        UUID id,
        UUID spaceId,
        @Schema(description = "The address of a chat is masked.") String url,
        WebhookFormat format,
        @Schema(description = "The language of a chat's messages.", examples = "en") String locale,
        List<String> events,
        boolean active,
        @Schema(description = "Whether it was switched off because its chat answered 404 or 410.")
                boolean gone,
        @JsonIgnore long version,
        UUID createdBy,
        Instant createdAt) {
    public WebhookView {
        events = List.copyOf(events);
    }
}
