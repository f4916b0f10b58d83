package com.rechain.dao.user.identity.account;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The events about accounts that other services receive. */
sealed interface AccountEvent {
    /** The event's type, including its version. */
    default String type() {
        return switch (this) {
            case Registered _ -> "user.registered.v1";
            case Updated _ -> "user.updated.v1";
            case Suspended _ -> "user.suspended.v1";
            case Restored _ -> "user.restored.v1";
        };
    }

    record Registered(UUID userId, String handle, String displayName, Instant registeredAt)
            implements AccountEvent {}

    /**
     * The names or the picture of a person have changed.
     *
     * @param avatar the key of the picture; null if there is none
     */
    record Updated(
            UUID userId,
            String handle,
            String displayName,
            @Nullable String avatar,
            Instant updatedAt)
            implements AccountEvent {}

    record Suspended(UUID userId, String reason, Instant suspendedAt) implements AccountEvent {}

    record Restored(UUID userId, Instant restoredAt) implements AccountEvent {}
}
