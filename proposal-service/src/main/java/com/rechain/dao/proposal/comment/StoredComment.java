package com.rechain.dao.proposal.comment;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A comment as it is stored.
 *
 * @param body its text, even if it is hidden; null if it was taken down
 * @param revision the version of the text, from 1
 */
public record StoredComment(
        UUID id,
        UUID proposalId,
        UUID authorId,
        @Nullable UUID parentId,
        @Nullable String body,
        Instant createdAt,
        @Nullable Instant deletedAt,
        int revision,
        @Nullable Instant editedAt,
        @Nullable Instant hiddenAt,
        @Nullable String hideReason) {

    /** When the current text was written. */
    public Instant writtenAt() {
        return editedAt == null ? createdAt : editedAt;
    }

    /** Whether everyone who sees the proposal can read its text. */
    public boolean isReadable() {
        return deletedAt == null && hiddenAt == null;
    }

    /** The comment as everyone sees it: without its text if that is hidden. */
    public CommentView view() {
        return new CommentView(
                id,
                proposalId,
                authorId,
                parentId,
                hiddenAt == null ? body : null,
                createdAt,
                deletedAt,
                revision,
                editedAt,
                hiddenAt,
                hideReason);
    }
}
