package com.rechain.dao.proposal.comment.discussion;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.comment.discussion.ModerationLog.ModerationTarget;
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

/** Mutes members of a space for a time. They can still read and vote. */
@ApplicationScoped
public class MutedMembers {
    private static final String UNTIL =
            "SELECT muted_until FROM muted_member WHERE space_id = ? AND user_id = ? AND muted_until > ?";
    private static final String MUTE =
            """
            INSERT INTO muted_member (space_id, user_id, muted_until, muted_at, muted_by, reason) VALUES (?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE muted_until = VALUES(muted_until), muted_at = VALUES(muted_at),
                muted_by = VALUES(muted_by), reason = VALUES(reason)\
            """;
    private static final String UNMUTE =
            "DELETE FROM muted_member WHERE space_id = ? AND user_id = ? AND muted_until > ?";
    private static final String LIST =
            """
            SELECT space_id, user_id, muted_until, muted_at, muted_by, reason FROM muted_member
            WHERE space_id = ? AND user_id > ? AND muted_until > ? ORDER BY user_id LIMIT ?\
            """;

    private final ModerationLog log;
    private final Primary primary;
    private final PrimaryFirstReads reads;
    private final Clock clock;

    MutedMembers(ModerationLog log, Primary primary, PrimaryFirstReads reads, Clock clock) {
        this.log = log;
        this.primary = primary;
        this.reads = reads;
        this.clock = clock;
    }

    /** When the member's mute ends; empty if the member is not muted. */
    Optional<Instant> until(UUID spaceId, UUID userId) {
        return reads.read(connection ->
                Sql.of(UNTIL, spaceId, userId, clock.instant())
                        .first(connection, row -> Columns.instant(row, 1)));
    }

    /** Mutes the member, or replaces an existing mute. */
    @Transactional
    public MutedMemberView mute(
            UUID spaceId, UUID userId, UUID moderatorId, Instant until, String reason) {
        MutedMemberView muted =
                new MutedMemberView(spaceId, userId, until, clock.instant(), moderatorId, reason);
        Sql.of(MUTE, spaceId, userId, until, muted.mutedAt(), moderatorId, reason).update(primary);
        log.add(
                ModerationAction.MEMBER_MUTED,
                moderatorId,
                new ModerationTarget(spaceId, null, null, userId),
                reason,
                until);
        return muted;
    }

    /** Lets the member comment again. Repeating it changes nothing. */
    @Transactional
    public void unmute(UUID spaceId, UUID userId, UUID moderatorId) {
        int unmuted = Sql.of(UNMUTE, spaceId, userId, clock.instant()).update(primary);
        if (unmuted == 1) {
            log.add(
                    ModerationAction.MEMBER_UNMUTED,
                    moderatorId,
                    new ModerationTarget(spaceId, null, null, userId),
                    null);
        }
    }

    /** A page of the members who are muted now, sorted by id. */
    public Page<MutedMemberView> page(UUID spaceId, int limit, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        List<MutedMemberView> members =
                reads.read(connection ->
                        Sql.of(LIST, spaceId, after, clock.instant(), limit + 1)
                                .list(connection, MutedMembers::muted));
        return Page.of(members, limit, last -> Cursor.encode(last.userId()));
    }

    private static MutedMemberView muted(ResultSet row) throws SQLException {
        return new MutedMemberView(
                Columns.id(row, 1),
                Columns.id(row, 2),
                Columns.instant(row, 3),
                Columns.instant(row, 4),
                Columns.id(row, 5),
                row.getString(6));
    }
}
