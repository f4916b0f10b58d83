package com.rechain.dao.user.identity.programtoken;

import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A program token (a personal API token) without its secret. */
@Schema(name = "ProgramToken")
public record ProgramTokenView(
        UUID id,
        @Schema(examples = "Monthly report") String name,
        TokenScope scope,
        Instant createdAt,
        Instant expiresAt,
        @Nullable Instant lastUsedAt) {}
