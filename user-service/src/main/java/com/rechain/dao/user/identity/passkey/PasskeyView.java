package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.user.identity.passkey.verification.Passkey;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A passkey as its owner sees it. */
@Schema(name = "Passkey")
public record PasskeyView(
        UUID id,
        @Schema(examples = "My phone") String name,
        @Schema(description = "Whether it is also on other devices, or in a backup") boolean synced,
        Instant createdAt,
        @Nullable Instant lastUsedAt) {
    static PasskeyView of(Passkey passkey) {
        return new PasskeyView(
                passkey.id(),
                passkey.name(),
                passkey.backedUp(),
                passkey.createdAt(),
                passkey.lastUsedAt());
    }
}
