package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.comment.CommentRows;
import com.rechain.dao.proposal.comment.StoredComment;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores reports of comments until a moderator settles them. */
@ApplicationScoped
public class CommentReports {
    private static final String ADD =
            """
            INSERT IGNORE INTO comment_report (comment_id, reporter_id, space_id, proposal_id, reason, reported_at)
            VALUES (?, ?, ?, ?, ?, ?)\
            """;
    private static final String OPEN =
            """
            SELECT report.proposal_id, report.comment_id, comment.author_id, comment.body, report.reporter_id,
                report.reason, report.reported_at
            FROM comment_report report JOIN comment ON comment.id = report.comment_id
            WHERE report.space_id = ? AND report.settled_at IS NULL AND report.reported_at >= ?
                AND (report.reported_at > ? OR report.comment_id > ?
                    OR (report.comment_id = ? AND report.reporter_id > ?))
            ORDER BY report.reported_at, report.comment_id, report.reporter_id LIMIT ?\
            """;
    private static final Instant BEGINNING = Instant.parse("2000-01-01T00:00:00Z");

    private final Primary primary;
    private final ReplicaReads reads;
    private final Outbox outbox;
    private final Clock clock;

    CommentReports(Primary primary, ReplicaReads reads, Outbox outbox, Clock clock) {
        this.primary = primary;
        this.reads = reads;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** {@code comment.reported.v1}. Like other events, it contains no text that people wrote. */
    public record CommentReported(
            UUID proposalId,
            UUID spaceId,
            UUID commentId,
            UUID authorId,
            UUID reporterId,
            Instant reportedAt) {}

    /**
     * Reports a comment to the moderators. A member reports a comment once; repeating it changes
     * nothing. Returns false if the proposal has no such comment.
     */
    @Transactional
    public boolean add(
            UUID spaceId, UUID proposalId, UUID commentId, UUID reporterId, String reason) {
        Optional<StoredComment> comment =
                primary.call(connection -> CommentRows.lock(connection, proposalId, commentId));
        if (comment.filter(StoredComment::isReadable).isEmpty()) {
            return comment.isPresent();
        }
        Instant now = clock.instant();
        int added =
                Sql.of(ADD, commentId, reporterId, spaceId, proposalId, reason, now)
                        .update(primary);
        if (added == 1) {
            outbox.append(
                    "comment.reported.v1",
                    proposalId,
                    new CommentReported(
                            proposalId,
                            spaceId,
                            commentId,
                            comment.get().authorId(),
                            reporterId,
                            now));
        }
        return true;
    }

    /** A page of the reports that are not settled, oldest first. */
    Page<ReportView> unsettled(UUID spaceId, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 3);
        Instant reportedAt = after == null ? BEGINNING : after.instant(0);
        UUID commentId = after == null ? Ids.BEFORE_ALL : after.uuid(1);
        UUID reporterId = after == null ? Ids.BEFORE_ALL : after.uuid(2);
        List<ReportView> reports =
                reads.read(connection ->
                        Sql.of(OPEN)
                                .with(
                                        spaceId,
                                        reportedAt,
                                        reportedAt,
                                        commentId,
                                        commentId,
                                        reporterId,
                                        limit + 1)
                                .list(connection, CommentReports::view));
        return Page.of(
                reports,
                limit,
                last -> Cursor.encode(last.reportedAt(), last.commentId(), last.reporterId()));
    }

    private static ReportView view(ResultSet row) throws SQLException {
        return new ReportView(
                Columns.id(row, 1),
                Columns.id(row, 2),
                Columns.id(row, 3),
                row.getString(4),
                Columns.id(row, 5),
                row.getString(6),
                Columns.instant(row, 7));
    }
}
