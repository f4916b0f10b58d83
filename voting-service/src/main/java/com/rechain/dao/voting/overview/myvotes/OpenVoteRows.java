package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that finds the open votes of some spaces in which a person has no ballot. Votes of
 * meetings are left out, because the meeting is shown instead.
 */
final class OpenVoteRows {
    // Without the index hint, MariaDB reads all of the person's ballots for each open vote.
    private static final String OPEN =
            """
            SELECT box.proposal_id, box.space_id, box.title, box.starts_at, box.ends_at,
                entry.own_weight + entry.received_weight - entry.overridden_weight,
                electorate.weight_decimals, electorate.weight_unit, box.has_invitees,
                IF(entry.own_weight + entry.received_weight > entry.overridden_weight, 1, 0) AS can_vote,
                electorate.block_hash
            FROM box FORCE INDEX (ix_box_state_space_ends_at)
            STRAIGHT_JOIN electorate ON electorate.proposal_id = box.proposal_id
            LEFT JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = box.proposal_id AND ballot.voter_id = ?
            WHERE box.state = 'OPEN' AND box.meeting IS NULL AND ballot.voter_id IS NULL AND box.ends_at >= ?
                AND (box.ends_at > ? OR box.space_id > ? OR (box.space_id = ? AND box.proposal_id > ?))
                AND box.space_id IN \
            """;
    private static final String PENDING =
            """
             AND (entry.own_weight + entry.received_weight > entry.overridden_weight OR (entry.voter_id IS NULL AND box.has_invitees))
            ORDER BY box.ends_at, box.space_id, box.proposal_id LIMIT ?\
            """;
    private static final String ALL =
            " ORDER BY can_vote, box.ends_at, box.space_id, box.proposal_id LIMIT ?";

    private OpenVoteRows() {}

    /** The position of a vote in the list. */
    record Position(Instant endsAt, UUID spaceId, UUID proposalId) {
        /** The position after {@code cursor}. Votes that have ended meanwhile are skipped. */
        static Position after(@Nullable String cursor, Instant now) {
            Position ended = new Position(now, Ids.AFTER_ALL, Ids.AFTER_ALL);
            if (cursor == null) {
                return ended;
            }
            Cursor last = Cursor.decode(cursor, 3);
            Position position = new Position(last.instant(0), last.uuid(1), last.uuid(2));
            return position.endsAt().isAfter(now) ? position : ended;
        }
    }

    /**
     * An open vote.
     *
     * @param vote its weight is 0 if the person is not in the electorate
     */
    record OpenVote(
            PendingVote vote,
            boolean hasEntry,
            boolean hasInvitees,
            boolean canVote,
            boolean isTokenVote) {
        /** Whether a person with these memberships may be an invitee who is not admitted yet. */
        boolean mayAdmit(List<JoinedSpace> spaces) {
            return !hasEntry
                    && hasInvitees
                    && spaces.stream()
                            .anyMatch(space ->
                                    space.invitationId() != null
                                            && space.spaceId().equals(vote.spaceId())
                                            && space.joinedAt().isAfter(vote.startsAt()));
        }
    }

    /** The votes in which the person can vote or may be an invitee, sorted by their end. */
    static List<OpenVote> pending(
            Connection connection,
            UUID voterId,
            Collection<UUID> spaceIds,
            Position after,
            int limit)
            throws SQLException {
        return spaceIds.isEmpty()
                ? List.of()
                : open(voterId, spaceIds, after)
                        .add(PENDING, limit)
                        .list(connection, OpenVoteRows::vote);
    }

    /** The votes in which the person cannot vote, then the others, each sorted by their end. */
    static List<OpenVote> all(
            Connection connection,
            UUID voterId,
            Collection<UUID> spaceIds,
            Position after,
            int limit)
            throws SQLException {
        return spaceIds.isEmpty()
                ? List.of()
                : open(voterId, spaceIds, after)
                        .add(ALL, limit)
                        .list(connection, OpenVoteRows::vote);
    }

    private static Sql open(UUID voterId, Collection<UUID> spaceIds, Position after) {
        return Sql.of(OPEN)
                .with(
                        voterId,
                        voterId,
                        after.endsAt(),
                        after.endsAt(),
                        after.spaceId(),
                        after.spaceId(),
                        after.proposalId())
                .inList(spaceIds);
    }

    static OpenVote vote(ResultSet row) throws SQLException {
        WeightScale scale = WeightScale.read(row);
        boolean hasEntry = row.getBigDecimal(6) != null;
        PendingVote vote =
                new PendingVote(
                        Columns.id(row, 1),
                        Columns.id(row, 2),
                        row.getString(3),
                        Columns.instant(row, 4),
                        Columns.instant(row, 5),
                        hasEntry ? Columns.number(row, 6).toString() : "0",
                        scale.decimals() == 0 ? null : scale.decimals(),
                        scale.unit(),
                        null);
        return new OpenVote(
                vote, hasEntry, row.getBoolean(9), row.getBoolean(10), row.getString(11) != null);
    }
}
