package com.rechain.dao.media.upkeep.removal;

import java.time.Instant;
import java.util.UUID;

/** The payload of {@code file.removed.v1}: a moderator has removed an uploaded file. */
record FileRemoved(String key, UUID spaceId, UUID moderatorId, String reason, Instant removedAt) {
    static final String TYPE = "file.removed.v1";
}
