package com.rechain.dao.proposal.comment.discussion;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Writes and reads the log of what moderators did in a space. */
@ApplicationScoped
public class ModerationLog {
    private static final String EVENT = "moderation.acted.v1";
    private static final String INSERT =
            """
            INSERT INTO moderation_entry
                (id, space_id, action, moderator_id, proposal_id, comment_id, user_id, reason, muted_until, file_key,
                acted_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String READ =
            """
            SELECT * FROM moderation_entry
            WHERE space_id = ? AND acted_at <= ? AND (acted_at < ? OR id < ?)
            ORDER BY acted_at DESC, id DESC LIMIT ?\
            """;
    private static final Instant END = Instant.parse("9000-01-01T00:00:00Z");

    private final Primary primary;
    private final ReplicaReads reads;
    private final Outbox outbox;
    private final Clock clock;

    ModerationLog(Primary primary, ReplicaReads reads, Outbox outbox, Clock clock) {
        this.primary = primary;
        this.reads = reads;
        this.outbox = outbox;
        this.clock = clock;
    }

    /**
     * The target of a moderation action.
     *
     * @param userId the author of the comment, or the muted member
     * @param fileKeys the files that are hidden or shown together with the comment
     */
    public record ModerationTarget(
            UUID spaceId,
            @Nullable UUID proposalId,
            @Nullable UUID commentId,
            @Nullable UUID userId,
            List<String> fileKeys) {
        public ModerationTarget(
                UUID spaceId,
                @Nullable UUID proposalId,
                @Nullable UUID commentId,
                @Nullable UUID userId) {
            this(spaceId, proposalId, commentId, userId, List.of());
        }
    }

    /** Adds an entry and its event to the current transaction. */
    public void add(
            ModerationAction action,
            UUID moderatorId,
            ModerationTarget subject,
            @Nullable String reason) {
        add(action, moderatorId, subject, reason, null);
    }

    /** Adds an entry and its event for an action that lasts until {@code mutedUntil}. */
    public void add(
            ModerationAction action,
            UUID moderatorId,
            ModerationTarget subject,
            @Nullable String reason,
            @Nullable Instant mutedUntil) {
        add(
                new ModerationEntry(
                        Ids.next(),
                        subject.spaceId(),
                        action,
                        moderatorId,
                        subject.proposalId(),
                        subject.commentId(),
                        subject.userId(),
                        reason,
                        mutedUntil,
                        null,
                        clock.instant()),
                subject.fileKeys());
    }

    /** Logs the removal of a file, with a published proposal that referred to it, if any. */
    public void addRemovedFile(
            UUID spaceId,
            @Nullable UUID proposalId,
            UUID moderatorId,
            FileKey file,
            @Nullable String reason) {
        add(
                new ModerationEntry(
                        Ids.next(),
                        spaceId,
                        ModerationAction.FILE_REMOVED,
                        moderatorId,
                        proposalId,
                        null,
                        null,
                        reason,
                        null,
                        file.toString(),
                        clock.instant()),
                List.of());
    }

    private void add(ModerationEntry entry, List<String> fileKeys) {
        insert(entry).update(primary);
        outbox.append(EVENT, entry.spaceId(), new ModerationActed(entry, fileKeys));
    }

    /** A page of the log, newest first. */
    public Page<ModerationEntry> page(UUID spaceId, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant actedAt = after == null ? END : after.instant(0);
        UUID id = after == null ? Ids.AFTER_ALL : after.uuid(1);
        List<ModerationEntry> entries =
                reads.read(connection ->
                        Sql.of(READ, spaceId, actedAt, actedAt, id, limit + 1)
                                .list(connection, ModerationLog::entry));
        return Page.of(entries, limit, last -> Cursor.encode(last.actedAt(), last.id()));
    }

    private static Sql insert(ModerationEntry entry) {
        return Sql.of(INSERT)
                .with(
                        entry.id(),
                        entry.spaceId(),
                        entry.action(),
                        entry.moderatorId(),
                        entry.proposalId(),
                        entry.commentId(),
                        entry.userId(),
                        entry.reason(),
                        entry.mutedUntil(),
                        entry.fileKey(),
                        entry.actedAt());
    }

    private static ModerationEntry entry(ResultSet row) throws SQLException {
        return new ModerationEntry(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                ModerationAction.valueOf(row.getString("action")),
                Columns.id(row, "moderator_id"),
                Columns.idOrNull(row, "proposal_id"),
                Columns.idOrNull(row, "comment_id"),
                Columns.idOrNull(row, "user_id"),
                row.getString("reason"),
                Columns.instantOrNull(row, "muted_until"),
                row.getString("file_key"),
                Columns.instant(row, "acted_at"));
    }
}
