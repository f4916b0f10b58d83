package com.rechain.dao.user.spaces.governance.settings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The event for new governance settings. Either {@code setBy} or {@code proposalId} is set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record GovernanceChanged(
        UUID spaceId,
        long version,
        String sha256,
        Settings settings,
        @Nullable UUID setBy,
        @Nullable UUID proposalId,
        Instant setAt) {
    static final String TYPE = "space.governance-changed.v1";
}
