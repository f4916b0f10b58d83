package com.rechain.dao.notification.webhook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.background.webhook.WebhookUrl;
import com.rechain.dao.platform.problem.FieldError;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Objects;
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
                @Schema(
                        examples = "https://example.org/hook",
                        description =
                                "To keep the address of a chat, send it masked as it was read.")
                String url,
        @NotNull
                @Size(min = 1, max = 50)
                @Schema(description = "Event types, such as proposal.concluded.v1.")
                Set<@NotNull String> events,
        @Schema(nullable = true, description = "With false, nothing is sent. By default true.")
                @Nullable Boolean active,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(
                        nullable = true,
                        description =
                                "By default JSON; a change keeps the format. An active chat gets a test message.")
                @Nullable WebhookFormat format,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Pattern(regexp = "^(en|de|es|fr|ar)$", message = "must be en, de, es, fr or ar")
                @Schema(
                        nullable = true,
                        description =
                                "The language of a chat's messages. By default en; a change keeps it.")
                @Nullable String locale) {

    boolean isActive() {
        return active == null || active;
    }

    /** The webhook with the fields of this request. */
    WebhookView applyTo(WebhookView before, long version) {
        WebhookFormat chosen = formatAfter(before);
        return new WebhookView(
                before.id(),
                before.spaceId(),
                newChatUrl(before) == null ? url : ChatUrlMask.masked(url),
                chosen,
                Objects.requireNonNullElse(locale, before.locale()),
                events.stream().sorted().toList(),
                isActive(),
                before.gone() && !isActive() && keepsChatUrl(before),
                version,
                before.createdBy(),
                before.createdAt());
    }

    /** The secret chat URL to store; null if it is unchanged, or if the webhook is no chat. */
    @Nullable String newChatUrl(WebhookView before) {
        return formatAfter(before).isChat() && !keepsChatUrl(before) ? url : null;
    }

    /** Checks a chat webhook: a new URL must not be masked, and membership events are refused. */
    Optional<FieldError> chatError(WebhookView before) {
        boolean isChat = formatAfter(before).isChat();
        if ((isChat || before.format().isChat())
                && ChatUrlMask.isMasked(url)
                && !keepsChatUrl(before)) {
            return Optional.of(
                    new FieldError(
                            "url", "masked", "This address is masked. Send the whole address."));
        }
        return isChat && events.contains(WebhookEvents.MEMBERSHIP)
                ? Optional.of(
                        new FieldError(
                                "events",
                                "chat-event",
                                "A chat is not told of " + WebhookEvents.MEMBERSHIP + "."))
                : Optional.empty();
    }

    private boolean keepsChatUrl(WebhookView before) {
        return before.format().isChat() && formatAfter(before).isChat() && url.equals(before.url());
    }

    private WebhookFormat formatAfter(WebhookView before) {
        return Objects.requireNonNullElse(format, before.format());
    }

    /** Checks the event types and the URL. {@code plainHost} accepts hosts that need no TLS. */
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
