package com.rechain.dao.proposal.comment.editing;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.proposal.comment.CommentOutcome;
import com.rechain.dao.proposal.comment.CommentReads;
import com.rechain.dao.proposal.comment.CommentRows;
import com.rechain.dao.proposal.comment.Mentions;
import com.rechain.dao.proposal.comment.StoredComment;
import com.rechain.dao.proposal.comment.discussion.Discussions;
import com.rechain.dao.proposal.file.ReferencedFiles;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Edits comments and keeps their earlier texts. */
@ApplicationScoped
public class CommentEditService {
    private static final int MAX_REVISIONS = 50;

    private final Discussions discussions;
    private final ReferencedFiles files;
    private final Primary primary;
    private final ReplicaReads reads;
    private final Invalidations invalidations;
    private final Outbox outbox;
    private final Clock clock;

    CommentEditService(
            Discussions discussions,
            ReferencedFiles files,
            Primary primary,
            ReplicaReads reads,
            Invalidations invalidations,
            Outbox outbox,
            Clock clock) {
        this.discussions = discussions;
        this.files = files;
        this.primary = primary;
        this.reads = reads;
        this.invalidations = invalidations;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** {@code comment.mentions-added.v1}, with the handles that the earlier text did not have. */
    public record MentionsAdded(
            UUID proposalId, UUID spaceId, UUID commentId, UUID authorId, List<String> mentions) {}

    /** Replaces the text of the caller's own comment. */
    @Transactional
    public CommentOutcome edit(
            UUID spaceId,
            UUID proposalId,
            UUID commentId,
            UUID callerId,
            IfMatch expected,
            CommentEditRequest request) {
        Optional<FieldError> error = request.error();
        if (error.isPresent()) {
            return new CommentOutcome.Malformed(error.get());
        }
        Optional<Problem> refusal = discussions.refusal(spaceId, proposalId, callerId);
        if (refusal.isPresent()) {
            return new CommentOutcome.Refused(refusal.get());
        }
        String body = Objects.requireNonNull(request.body());
        return primary.call(connection -> CommentRows.lock(connection, proposalId, commentId))
                .map(comment -> edit(spaceId, comment, callerId, expected, body))
                .orElseGet(() -> new CommentOutcome.NoSuchComment(commentId));
    }

    private CommentOutcome edit(
            UUID spaceId, StoredComment comment, UUID callerId, IfMatch expected, String body) {
        if (!comment.authorId().equals(callerId)) {
            return refused(
                    PlatformProblem.FORBIDDEN.with("Only the author of a comment may edit it."));
        }
        if (!comment.isReadable()) {
            return refused(
                    PlatformProblem.STATE_CONFLICT.with(
                            "The comment was taken down or is hidden, so it cannot be edited."));
        }
        String etag = comment.view().etag();
        if (!expected.accepts(etag)) {
            return refused(
                    PlatformProblem.PRECONDITION_FAILED
                            .with(
                                    "The comment has changed since you read it. Read it again, and repeat your change.")
                            .and("etag", etag));
        }
        if (body.equals(comment.body())) {
            return new CommentOutcome.Edited(comment.view());
        }
        if (comment.revision() >= MAX_REVISIONS) {
            return refused(
                    PlatformProblem.STATE_CONFLICT.with(
                            "A comment can have at most %d texts. Write a new one."
                                    .formatted(MAX_REVISIONS)));
        }
        Instant now = clock.instant();
        StoredComment edited =
                primary.call(connection -> {
                    CommentRows.edit(connection, comment, body, now);
                    return CommentRows.find(connection, comment.proposalId(), comment.id())
                            .orElseThrow();
                });
        files.add(comment.proposalId(), comment.id(), body);
        invalidations.afterCommit(List.of(CommentReads.tag(comment.proposalId())));
        announceMentions(spaceId, comment, body);
        return new CommentOutcome.Edited(edited.view());
    }

    private void announceMentions(UUID spaceId, StoredComment before, String body) {
        List<String> added = new ArrayList<>(Mentions.in(body));
        added.removeAll(Mentions.in(Objects.requireNonNull(before.body())));
        if (!added.isEmpty()) {
            outbox.append(
                    "comment.mentions-added.v1",
                    before.proposalId(),
                    new MentionsAdded(
                            before.proposalId(), spaceId, before.id(), before.authorId(), added));
        }
    }

    /** A comment with all its revisions, the current one last. */
    record History(StoredComment comment, List<CommentRevisionView> revisions) {}

    Optional<History> history(UUID proposalId, UUID commentId) {
        return reads.read(connection -> history(connection, proposalId, commentId));
    }

    private static Optional<History> history(Connection connection, UUID proposalId, UUID commentId)
            throws SQLException {
        Optional<StoredComment> found = CommentRows.find(connection, proposalId, commentId);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        StoredComment comment = found.get();
        List<CommentRevisionView> revisions =
                new ArrayList<>(CommentRevisionReads.list(connection, commentId));
        if (comment.deletedAt() == null) {
            revisions.add(
                    new CommentRevisionView(
                            comment.revision(), comment.body(), comment.writtenAt()));
        }
        return Optional.of(new History(comment, revisions));
    }

    private static CommentOutcome refused(Problem problem) {
        return new CommentOutcome.Refused(problem);
    }
}
