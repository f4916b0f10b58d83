package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.proposal.comment.CommentReads;
import com.rechain.dao.proposal.comment.CommentRows;
import com.rechain.dao.proposal.comment.StoredComment;
import com.rechain.dao.proposal.comment.discussion.ModerationAction;
import com.rechain.dao.proposal.comment.discussion.ModerationLog;
import com.rechain.dao.proposal.comment.discussion.ModerationLog.ModerationTarget;
import com.rechain.dao.proposal.file.ReferencedFiles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Hides comments and shows them again. Repeating an action changes nothing. All methods return
 * false if the proposal has no such comment. The rights of the moderator have already been checked.
 */
@ApplicationScoped
public class ModerationService {
    private final ModerationLog log;
    private final ReferencedFiles files;
    private final Primary primary;
    private final Invalidations invalidations;
    private final Clock clock;

    ModerationService(
            ModerationLog log,
            ReferencedFiles files,
            Primary primary,
            Invalidations invalidations,
            Clock clock) {
        this.log = log;
        this.files = files;
        this.primary = primary;
        this.invalidations = invalidations;
        this.clock = clock;
    }

    /** Hides the text from everyone but moderators, and settles the reports of the comment. */
    @Transactional
    public boolean hide(
            UUID spaceId, UUID proposalId, UUID commentId, UUID moderatorId, String reason) {
        return change(
                proposalId,
                commentId,
                comment -> {
                    if (!comment.isReadable()) {
                        return false;
                    }
                    primary.call(connection ->
                            CommentRows.hide(connection, commentId, reason, clock.instant()));
                    settleReports(commentId);
                    log.add(
                            ModerationAction.COMMENT_HIDDEN,
                            moderatorId,
                            subject(
                                    spaceId,
                                    comment,
                                    files.usedOnlyBy(spaceId, proposalId, commentId)),
                            reason);
                    return true;
                });
    }

    @Transactional
    public boolean show(
            UUID spaceId, UUID proposalId, UUID commentId, UUID moderatorId, String reason) {
        return change(
                proposalId,
                commentId,
                comment -> {
                    if (comment.hiddenAt() == null) {
                        return false;
                    }
                    primary.call(connection -> CommentRows.show(connection, commentId));
                    // List all its files: a newer comment may share one that was hidden with it.
                    log.add(
                            ModerationAction.COMMENT_SHOWN,
                            moderatorId,
                            subject(spaceId, comment, files.fileHashes(proposalId, commentId)),
                            reason);
                    return true;
                });
    }

    /** Leaves the comment as it is, and settles its reports. */
    @Transactional
    public boolean dismissReports(
            UUID spaceId, UUID proposalId, UUID commentId, UUID moderatorId, String reason) {
        return change(
                proposalId,
                commentId,
                comment -> {
                    if (settleReports(commentId) > 0) {
                        log.add(
                                ModerationAction.REPORTS_DISMISSED,
                                moderatorId,
                                subject(spaceId, comment, List.of()),
                                reason);
                    }
                    return false;
                });
    }

    private int settleReports(UUID commentId) {
        return primary.call(
                connection -> CommentRows.settleReports(connection, commentId, clock.instant()));
    }

    /** Locks the comment and applies {@code change}, which returns true to purge the cache. */
    private boolean change(UUID proposalId, UUID commentId, Predicate<StoredComment> change) {
        Optional<StoredComment> comment =
                primary.call(connection -> CommentRows.lock(connection, proposalId, commentId));
        if (comment.filter(change).isPresent()) {
            invalidations.afterCommit(List.of(CommentReads.tag(proposalId)));
        }
        return comment.isPresent();
    }

    private static ModerationTarget subject(
            UUID spaceId, StoredComment comment, List<String> fileKeys) {
        return new ModerationTarget(
                spaceId, comment.proposalId(), comment.id(), comment.authorId(), fileKeys);
    }
}
