package com.rechain.dao.proposal.comment.discussion;

import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the moderation log.
 *
 * @param userId the affected person: the author of the comment, or the muted member
 */
@Schema(name = "ModerationEntry")
public record ModerationEntry(
        UUID id,
        UUID spaceId,
        ModerationAction action,
        UUID moderatorId,
        @Schema(nullable = true) @Nullable UUID proposalId,
        @Schema(nullable = true) @Nullable UUID commentId,
        @Schema(
                        nullable = true,
                        description = "Whom it concerns: the author of the comment, or the member")
                @Nullable UUID userId,
        @Schema(nullable = true) @Nullable String reason,
        @Schema(nullable = true, description = "When a member may comment again")
                @Nullable Instant mutedUntil,
        @Schema(
                        nullable = true,
                        description =
                                "The key of the file that was removed. Texts may still refer to it")
                @Nullable String fileKey,
        Instant actedAt) {}
