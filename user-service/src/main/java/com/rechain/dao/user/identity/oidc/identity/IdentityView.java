package com.rechain.dao.user.identity.oidc.identity;

import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An OpenID Connect identity, as the user of its account sees it. */
@Schema(name = "Identity")
public record IdentityView(
        UUID id,
        @Schema(examples = "https://login.example.org/realms/members") String issuer,
        @Schema(
                        examples = "ada@example.org",
                        description = "What the provider called the person when it was added")
                @Nullable String label,
        Instant createdAt,
        @Nullable Instant lastUsedAt) {}
