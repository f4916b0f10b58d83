package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads and changes comments by JDBC. Lock a comment before every change, so that its changes
 * happen one after another.
 */
public final class CommentRows {
    static final String COLUMNS =
            """
            SELECT id, proposal_id, author_id, parent_id, body, created_at, deleted_at, revision, edited_at, hidden_at,
                hide_reason
            FROM comment\
            """;
    private static final String FIND = COLUMNS + " WHERE id = ? AND proposal_id = ?";
    private static final String SAVE_REVISION =
            "INSERT INTO comment_revision (comment_id, revision, body, written_at) VALUES (?, ?, ?, ?)";
    private static final String EDIT =
            "UPDATE comment SET body = ?, revision = revision + 1, edited_at = ? WHERE id = ?";
    private static final String TAKE_DOWN =
            "UPDATE comment SET body = NULL, deleted_at = ?, deleted_by = ? WHERE id = ?";
    private static final String ERASE =
            "UPDATE comment_revision SET body = NULL WHERE comment_id = ?";
    private static final String HIDE =
            "UPDATE comment SET hidden_at = ?, hide_reason = ? WHERE id = ?";
    private static final String SHOW =
            "UPDATE comment SET hidden_at = NULL, hide_reason = NULL WHERE id = ?";
    private static final String SETTLE_REPORTS =
            "UPDATE comment_report SET settled_at = ? WHERE comment_id = ? AND settled_at IS NULL";

    private CommentRows() {}

    /** The comment {@code id} if it is a comment on the proposal. */
    public static Optional<StoredComment> find(Connection connection, UUID proposalId, UUID id)
            throws SQLException {
        return Sql.of(FIND, id, proposalId).first(connection, CommentRows::read);
    }

    /** Like {@link #find}, and locks the comment until the transaction ends. */
    public static Optional<StoredComment> lock(Connection connection, UUID proposalId, UUID id)
            throws SQLException {
        return Sql.of(FIND + " FOR UPDATE", id, proposalId).first(connection, CommentRows::read);
    }

    /** Replaces the text, and saves the old one as a revision. */
    public static int edit(Connection connection, StoredComment comment, String body, Instant now)
            throws SQLException {
        saveRevision(connection, comment);
        return Sql.of(EDIT, body, now, comment.id()).update(connection);
    }

    /**
     * Removes the text from the discussion.
     *
     * @param keepForModerators whether moderators can still read it; otherwise earlier texts are
     *     removed too
     */
    static int takeDown(
            Connection connection,
            StoredComment comment,
            UUID by,
            boolean keepForModerators,
            Instant now)
            throws SQLException {
        if (keepForModerators) {
            saveRevision(connection, comment);
        } else {
            Sql.of(ERASE, comment.id()).update(connection);
        }
        return Sql.of(TAKE_DOWN, now, by, comment.id()).update(connection);
    }

    /** Hides the text from everyone but moderators. */
    public static int hide(Connection connection, UUID id, String reason, Instant now)
            throws SQLException {
        return Sql.of(HIDE, now, reason, id).update(connection);
    }

    public static int show(Connection connection, UUID id) throws SQLException {
        return Sql.of(SHOW, id).update(connection);
    }

    /** Settles the reports of the comment. Returns how many were not settled yet. */
    public static int settleReports(Connection connection, UUID id, Instant now)
            throws SQLException {
        return Sql.of(SETTLE_REPORTS, now, id).update(connection);
    }

    static StoredComment read(ResultSet row) throws SQLException {
        return new StoredComment(
                Columns.id(row, "id"),
                Columns.id(row, "proposal_id"),
                Columns.id(row, "author_id"),
                Columns.idOrNull(row, "parent_id"),
                row.getString("body"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "deleted_at"),
                row.getInt("revision"),
                Columns.instantOrNull(row, "edited_at"),
                Columns.instantOrNull(row, "hidden_at"),
                row.getString("hide_reason"));
    }

    private static void saveRevision(Connection connection, StoredComment comment)
            throws SQLException {
        Sql.of(SAVE_REVISION, comment.id(), comment.revision(), comment.body(), comment.writtenAt())
                .update(connection);
    }
}
