package com.rechain.dao.proposal.comment;

import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A comment in API responses. */
@Schema(name = "Comment")
public record CommentView(
        UUID id,
        UUID proposalId,
        UUID authorId,
        @Schema(nullable = true) @Nullable UUID parentId,
        @Schema(
                        nullable = true,
                        description = "Markdown. Null if the comment was taken down or is hidden.")
                @Nullable String body,
        Instant createdAt,
        @Schema(nullable = true) @Nullable Instant deletedAt,
        @Schema(description = "Counts the texts of the comment, from 1.") int revision,
        @Schema(nullable = true) @Nullable Instant editedAt,
        @Schema(nullable = true, description = "When a moderator hid it, if it is hidden.")
                @Nullable Instant hiddenAt,
        @Schema(nullable = true, description = "Why it is hidden.") @Nullable String hideReason) {

    /** The ETag that an edit must send in {@code If-Match}. */
    public String etag() {
        return "\"" + revision + "\"";
    }
}
