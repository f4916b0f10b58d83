package com.rechain.dao.proposal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports a person's comments, including hidden ones, with their earlier revisions. */
@ApplicationScoped
class WrittenComments implements PersonalData {
    private static final String COMMENTS =
            """
            SELECT id, proposal_id, parent_id, body, created_at, deleted_at, revision, edited_at, hidden_at, hide_reason
            FROM comment WHERE author_id = ? AND id > ? ORDER BY id LIMIT 200\
            """;
    private static final String EARLIER =
            """
            SELECT revision, body, written_at FROM comment_revision
            WHERE comment_id = ? AND revision > ? ORDER BY revision LIMIT 200\
            """;

    /** A comment. Its body is null if it was taken down. */
    record OwnComment(
            UUID id,
            UUID proposalId,
            @Nullable UUID parentId,
            @Nullable String body,
            Instant createdAt,
            @Nullable Instant deletedAt,
            int revision,
            @Nullable Instant editedAt,
            @Nullable Instant hiddenAt,
            @Nullable String hideReason) {
        boolean hasEarlierTexts() {
            return revision > 1 || deletedAt != null;
        }
    }

    record EarlierText(int revision, @Nullable String body, Instant writtenAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "comments",
                PageQuery.byId(COMMENTS, personId, OwnComment::id, WrittenComments::comment),
                (comment, entry) -> {
                    entry.fields(comment);
                    if (comment.hasEarlierTexts()) {
                        entry.list("earlierTexts", earlier(comment.id()));
                    }
                });
    }

    private static PageQuery<EarlierText> earlier(UUID commentId) {
        return (connection, last) ->
                Sql.of(EARLIER, commentId, last == null ? 0 : last.revision())
                        .list(
                                connection,
                                row ->
                                        new EarlierText(
                                                row.getInt("revision"),
                                                row.getString("body"),
                                                Columns.instant(row, "written_at")));
    }

    private static OwnComment comment(ResultSet row) throws SQLException {
        return new OwnComment(
                Columns.id(row, "id"),
                Columns.id(row, "proposal_id"),
                Columns.idOrNull(row, "parent_id"),
                row.getString("body"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "deleted_at"),
                row.getInt("revision"),
                Columns.instantOrNull(row, "edited_at"),
                Columns.instantOrNull(row, "hidden_at"),
                row.getString("hide_reason"));
    }
}
