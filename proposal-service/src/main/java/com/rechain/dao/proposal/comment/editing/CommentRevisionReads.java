package com.rechain.dao.proposal.comment.editing;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Reads the earlier revisions of comments. */
final class CommentRevisionReads {
    private static final String LIST_BY_COMMENT =
            "SELECT revision, body, written_at FROM comment_revision WHERE comment_id = ? ORDER BY revision";

    private CommentRevisionReads() {}

    /** The earlier revisions of a comment, oldest first. */
    static List<CommentRevisionView> list(Connection connection, UUID commentId)
            throws SQLException {
        return Sql.of(LIST_BY_COMMENT, commentId)
                .list(
                        connection,
                        row ->
                                new CommentRevisionView(
                                        row.getInt(1), row.getString(2), Columns.instant(row, 3)));
    }
}
