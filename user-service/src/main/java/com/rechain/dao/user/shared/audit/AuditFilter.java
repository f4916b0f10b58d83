package com.rechain.dao.user.shared.audit;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A filter for the audit log. All conditions must hold; null ones are ignored.
 *
 * @param from the earliest time, inclusive
 * @param until the latest time, exclusive
 */
public record AuditFilter(
        @Nullable UUID actorId,
        @Nullable UUID userId,
        @Nullable UUID spaceId,
        @Nullable AuditKind kind,
        @Nullable Instant from,
        @Nullable Instant until) {}
