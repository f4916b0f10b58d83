package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.comment.discussion.Discussions;
import com.rechain.dao.proposal.comment.discussion.ModerationAction;
import com.rechain.dao.proposal.comment.discussion.ModerationLog;
import com.rechain.dao.proposal.comment.discussion.ModerationLog.ModerationTarget;
import com.rechain.dao.proposal.file.ReferencedFiles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds comments and takes them down. The rights of the caller have already been checked. */
@ApplicationScoped
public class CommentService {
    private static final String REPORT =
            "SELECT reporter_id FROM comment_report WHERE comment_id = ? LIMIT 1";

    private final CommentRepository comments;
    private final Discussions discussions;
    private final ModerationLog log;
    private final ReferencedFiles files;
    private final Primary primary;
    private final Invalidations invalidations;
    private final Outbox outbox;
    private final Clock clock;

    CommentService(
            CommentRepository comments,
            Discussions discussions,
            ModerationLog log,
            ReferencedFiles files,
            Primary primary,
            Invalidations invalidations,
            Outbox outbox,
            Clock clock) {
        this.comments = comments;
        this.discussions = discussions;
        this.log = log;
        this.files = files;
        this.primary = primary;
        this.invalidations = invalidations;
        this.outbox = outbox;
        this.clock = clock;
    }

    /**
     * {@code comment.added.v1}. It does not contain the text, so that other services have no copy
     * after the comment is taken down.
     *
     * @param parentAuthorId the author of the comment that this one replies to
     * @param mentions the handles of people whom it mentions
     */
    public record CommentAdded(
            UUID proposalId,
            UUID commentId,
            UUID authorId,
            @Nullable UUID parentId,
            Instant createdAt,
            UUID spaceId,
            @Nullable UUID parentAuthorId,
            List<String> mentions) {}

    /** Stores the comment and its event. */
    @Transactional
    public CommentOutcome add(
            UUID spaceId, UUID proposalId, UUID authorId, CommentRequest request) {
        Optional<FieldError> error = request.error();
        if (error.isPresent()) {
            return new CommentOutcome.Malformed(error.get());
        }
        Optional<Problem> refusal = discussions.refusal(spaceId, proposalId, authorId);
        if (refusal.isPresent()) {
            return new CommentOutcome.Refused(refusal.get());
        }
        UUID parentId = request.parentId();
        Optional<Comment> parent =
                parentId == null ? Optional.empty() : comments.findOn(proposalId, parentId);
        if (parentId != null && parent.isEmpty()) {
            return new CommentOutcome.Malformed(
                    new FieldError(
                            "parentId",
                            "same-proposal",
                            "The proposal has no comment with this id."));
        }
        Instant now = clock.instant();
        String body = Objects.requireNonNull(request.body());
        Comment comment = new Comment(Ids.next(), proposalId, authorId, parentId, body, now);
        comments.persist(comment);
        files.add(proposalId, comment.id(), body);
        invalidations.afterCommit(List.of(CommentReads.tag(proposalId)));
        outbox.append(
                "comment.added.v1",
                proposalId,
                new CommentAdded(
                        proposalId,
                        comment.id(),
                        authorId,
                        parentId,
                        now,
                        spaceId,
                        parent.map(Comment::authorId).orElse(null),
                        Mentions.in(body)));
        return new CommentOutcome.Added(comment.view());
    }

    /** Removes the text of the comment. Repeating it changes nothing. */
    @Transactional
    public CommentOutcome takeDown(
            UUID spaceId, UUID proposalId, UUID commentId, UUID callerId, boolean moderator) {
        return primary.call(connection -> CommentRows.lock(connection, proposalId, commentId))
                .map(comment -> takeDown(spaceId, comment, callerId, moderator))
                .orElseGet(() -> new CommentOutcome.NoSuchComment(commentId));
    }

    private CommentOutcome takeDown(
            UUID spaceId, StoredComment comment, UUID callerId, boolean moderator) {
        boolean isAuthor = comment.authorId().equals(callerId);
        if (!moderator && !isAuthor) {
            return new CommentOutcome.NotAllowed();
        }
        if (comment.deletedAt() == null) {
            // Authors may erase their own text, unless it is hidden or has been reported.
            boolean keepForModerators =
                    !isAuthor || comment.hiddenAt() != null || isReported(comment);
            primary.call(connection ->
                    CommentRows.takeDown(
                            connection, comment, callerId, keepForModerators, clock.instant()));
            if (!keepForModerators) {
                files.deleteReferences(comment.proposalId(), comment.id());
            }
            if (!isAuthor) {
                primary.call(connection ->
                        CommentRows.settleReports(connection, comment.id(), clock.instant()));
                log.add(
                        ModerationAction.COMMENT_TAKEN_DOWN,
                        callerId,
                        new ModerationTarget(
                                spaceId,
                                comment.proposalId(),
                                comment.id(),
                                comment.authorId(),
                                files.usedOnlyBy(spaceId, comment.proposalId(), comment.id())),
                        null);
            }
            invalidations.afterCommit(List.of(CommentReads.tag(comment.proposalId())));
        }
        return new CommentOutcome.TakenDown(comment.id());
    }

    private boolean isReported(StoredComment comment) {
        return Sql.of(REPORT, comment.id()).exists(primary);
    }
}
