package com.rechain.dao.user.identity.session;

import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A session as its user sees it. */
@Schema(name = "Session")
public record SessionView(
        UUID id,
        @Schema(description = "Whether this request belongs to it") boolean current,
        @Schema(examples = "Mozilla/5.0 (X11; Linux x86_64)") String userAgent,
        @Schema(examples = "203.0.113.7") String address,
        Instant createdAt,
        Instant lastUsedAt,
        @Schema(description = "Unless it is used before") Instant expiresAt) {}
