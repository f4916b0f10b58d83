package com.rechain.dao.notification.webhook;

import com.rechain.dao.platform.problem.FieldError;
import java.util.UUID;

/** The result of changing the webhooks of a space. */
sealed interface WebhookOutcome {
    /** The webhook is stored. */
    record Stored(WebhookView webhook) implements WebhookOutcome {}

    /** The space has no such webhook. */
    record NoSuchWebhook(UUID id) implements WebhookOutcome {}

    /** The webhook has changed since the caller read it. */
    record Stale() implements WebhookOutcome {}

    /** The request is invalid. */
    record Malformed(FieldError error) implements WebhookOutcome {}

    /** The space has reached its limit of webhooks. */
    record TooMany(int most) implements WebhookOutcome {}

    /** This platform sends no webhooks. */
    record TurnedOff() implements WebhookOutcome {}
}
