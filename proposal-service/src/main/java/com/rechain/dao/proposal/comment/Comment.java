package com.rechain.dao.proposal.comment;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A new comment on a proposal. {@link CommentRows} changes it later. Comments are never deleted:
 * taking one down only removes its text.
 */
@Entity
@Table(name = "comment")
public class Comment {
    @Id private UUID id;

    @Column(name = "proposal_id", updatable = false)
    private UUID proposalId;

    @Column(name = "author_id", updatable = false)
    private UUID authorId;

    @Column(name = "parent_id", updatable = false)
    private @Nullable UUID parentId;

    @Column(updatable = false)
    private @Nullable String body;

    @Column(name = "created_at", updatable = false)
    private Instant createdAt;

    /** For Hibernate only. */
    protected Comment() {}

    Comment(
            UUID id,
            UUID proposalId,
            UUID authorId,
            @Nullable UUID parentId,
            String body,
            Instant now) {
        this.id = id;
        this.proposalId = proposalId;
        this.authorId = authorId;
        this.parentId = parentId;
        this.body = body;
        this.createdAt = now;
    }

    CommentView view() {
        return new CommentView(
                id, proposalId, authorId, parentId, body, createdAt, null, 1, null, null, null);
    }

    public UUID id() {
        return id;
    }

    public UUID proposalId() {
        return proposalId;
    }

    public UUID authorId() {
        return authorId;
    }
}
