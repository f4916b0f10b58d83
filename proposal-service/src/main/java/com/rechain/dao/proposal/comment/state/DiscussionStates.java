package com.rechain.dao.proposal.comment.state;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.comment.Mentions;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.UUID;

/** Reads the current state of comments and mutes from the primary. */
@ApplicationScoped
public class DiscussionStates {
    private static final String COMMENTS =
            """
            SELECT id, body, deleted_at IS NOT NULL, hidden_at IS NOT NULL,
                EXISTS (SELECT 1 FROM comment_report WHERE comment_id = comment.id AND settled_at IS NULL)
            FROM comment WHERE id IN \
            """;
    private static final String MUTES =
            "SELECT space_id, user_id FROM muted_member WHERE muted_until > ? AND user_id IN ";

    private final Primary primary;
    private final Clock clock;

    DiscussionStates(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * The current state of a comment.
     *
     * @param reported whether it has an unsettled report
     * @param mentions the handles that its current text mentions
     */
    public record CommentState(
            UUID id, boolean takenDown, boolean hidden, boolean reported, List<String> mentions) {}

    /** A member who may not comment in a space at the moment. */
    public record Mute(UUID spaceId, UUID accountId) {}

    List<CommentState> comments(List<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : Sql.of(COMMENTS).inList(ids).list(primary, DiscussionStates::comment);
    }

    List<Mute> mutes(List<UUID> accountIds) {
        return accountIds.isEmpty()
                ? List.of()
                : Sql.of(MUTES, clock.instant())
                        .inList(accountIds)
                        .list(primary, row -> new Mute(Columns.id(row, 1), Columns.id(row, 2)));
    }

    private static CommentState comment(ResultSet row) throws SQLException {
        String body = row.getString(2);
        return new CommentState(
                Columns.id(row, 1),
                row.getBoolean(3),
                row.getBoolean(4),
                row.getBoolean(5),
                body == null ? List.of() : Mentions.in(body));
    }
}
