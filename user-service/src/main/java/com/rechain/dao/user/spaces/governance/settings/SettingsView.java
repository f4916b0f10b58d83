package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.user.spaces.governance.settings.content.CanonicalSettings;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One version of a space's settings. */
@Schema(name = "SpaceSettingsVersion")
public record SettingsView(
        UUID spaceId,
        @Schema(description = "Counts from 0, the version with the default settings.") long version,
        @Schema(description = "The SHA-256 hash of the canonical settings.") String sha256,
        Settings settings,
        @Schema(description = "Who set them.") @Nullable UUID setBy,
        @Schema(description = "The proposal that changed them.") @Nullable UUID proposalId,
        @Nullable Instant setAt) {

    private static final String DEFAULT_HASH = CanonicalSettings.hash(Settings.DEFAULT);

    static SettingsView defaults(UUID spaceId) {
        return new SettingsView(spaceId, 0, DEFAULT_HASH, Settings.DEFAULT, null, null, null);
    }
}
