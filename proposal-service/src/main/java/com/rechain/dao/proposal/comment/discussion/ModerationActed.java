package com.rechain.dao.proposal.comment.discussion;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/**
 * The payload of {@code moderation.acted.v1}: a log entry, and the files that media-service must
 * hide or show again.
 *
 * @param fileKeys the hashes of those files' keys
 */
record ModerationActed(
        @JsonUnwrapped ModerationEntry entry,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fileKeys) {}
