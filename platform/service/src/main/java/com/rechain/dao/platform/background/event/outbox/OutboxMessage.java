package com.rechain.dao.platform.background.event.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An event that is to be sent.
 *
 * @param aggregateId the id of the thing that it is about; events with the same id stay in order
 * @param traceparent the trace in which it was created, if any
 * @param payload JSON
 */
public record OutboxMessage(
        UUID eventId,
        String type,
        UUID aggregateId,
        Instant occurredAt,
        @Nullable String traceparent,
        String payload) {
    /** Kafka accepts records of up to a megabyte, including headers and key. */
    static final int MAX_PAYLOAD_BYTES = 1_000_000;

    public OutboxMessage {
        // In the outbox, a larger event would block all events after it.
        if (utf8Length(payload) > MAX_PAYLOAD_BYTES) {
            throw new IllegalArgumentException(type + " is too large to be sent");
        }
    }

    /** The length in UTF-8 bytes; 0 for a text that is too short to exceed the limit. */
    private static int utf8Length(String text) {
        return text.length() <= MAX_PAYLOAD_BYTES / 3 ? 0 : text.getBytes(UTF_8).length;
    }
}
