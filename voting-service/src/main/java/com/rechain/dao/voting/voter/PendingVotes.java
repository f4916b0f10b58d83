package com.rechain.dao.voting.voter;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.paging.Cursor;
import com.rechain.dao.platform.paging.Page;
import com.rechain.dao.platform.replica.ReplicaReads;
import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import com.rechain.dao.platform.sql.SqlFunction;
import com.rechain.dao.platform.weight.WeightScale;
import com.rechain.dao.voting.electorate.BoxAccess;
import com.rechain.dao.voting.electorate.invitee.InviteeOutcome;
import com.rechain.dao.voting.electorate.invitee.InviteeService;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lists the open votes that await a person's ballot, the one that ends first at the beginning. The
 * query sorts the open votes of the person's spaces, looks the person up in one after the other,
 * and ends when the page is full.
 */
@ApplicationScoped
public class PendingVotes {
    // Without its hint, MariaDB reads all ballots of the person for each open vote.
    private static final String OPEN =
            """
            SELECT box.proposal_id, box.space_id, box.title, box.starts_at, box.ends_at,
                entry.own_weight + entry.received_weight - entry.overridden_weight, electorate.weight_decimals, electorate.weight_unit
            FROM box FORCE INDEX (ix_box_state_space_ends_at)
                STRAIGHT_JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?
                STRAIGHT_JOIN electorate ON electorate.proposal_id = box.proposal_id
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = entry.proposal_id AND ballot.voter_id = entry.voter_id
            WHERE box.state = 'OPEN' AND box.ends_at >= ?
                AND (box.ends_at > ? OR box.space_id > ? OR (box.space_id = ? AND box.proposal_id > ?))
                AND box.space_id IN \
            """;
    private static final String WITHOUT_BALLOT =
            """
             AND ballot.voter_id IS NULL
                AND entry.own_weight + entry.received_weight > entry.overridden_weight
            ORDER BY box.ends_at, box.space_id, box.proposal_id LIMIT ?\
            """;

    private final ReplicaReads reads;
    private final BoxAccess access;
    private final InviteeService invitees;
    private final VoteTitles titles;
    private final Clock clock;

    PendingVotes(
            ReplicaReads reads,
            BoxAccess access,
            InviteeService invitees,
            VoteTitles titles,
            Clock clock) {
        this.reads = reads;
        this.access = access;
        this.invitees = invitees;
        this.titles = titles;
        this.clock = clock;
    }

    /** The place of a vote in the list. */
    record Position(Instant endsAt, UUID spaceId, UUID proposalId) {

        /** The place after {@code cursor}. Votes that have ended meanwhile are skipped. */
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

    /** A page of the list; it can have fewer votes than {@code limit} although more follow. */
    Page<PendingVote> of(UUID voterId, int limit, @Nullable String cursor) {
        return of(
                voterId,
                limit,
                cursor,
                cursor == null ? invitees.admit(voterId) : InviteeOutcome.NOT_INVITED);
    }

    /** The same for a person who has just been admitted to votes, with that outcome. */
    Page<PendingVote> of(
            UUID voterId, int limit, @Nullable String cursor, InviteeOutcome admission) {
        Position after = Position.after(cursor, clock.instant());
        SqlFunction<Connection, List<PendingVote>> query =
                connection -> open(connection, voterId, after, limit + 1);
        List<PendingVote> votes =
                admission == InviteeOutcome.INVITED
                        ? reads.read(ReplicaReads.NEWEST, query).value()
                        : reads.read(query);
        Page<PendingVote> page =
                Page.of(
                        votes,
                        limit,
                        last -> Cursor.encode(last.endsAt(), last.spaceId(), last.proposalId()));
        List<PendingVote> visible =
                page.items().stream()
                        .filter(vote -> access.isOpenTo(vote.spaceId(), voterId))
                        .toList();
        return new Page<>(titled(visible), page.nextCursor());
    }

    private List<PendingVote> titled(List<PendingVote> votes) {
        Map<UUID, String> missing =
                titles.find(
                        votes.stream()
                                .filter(vote -> vote.title() == null)
                                .map(PendingVote::proposalId)
                                .toList());
        return votes.stream()
                .map(vote ->
                        vote.title() == null ? vote.titled(missing.get(vote.proposalId())) : vote)
                .toList();
    }

    static List<PendingVote> open(Connection connection, UUID voterId, Position after, int limit)
            throws SQLException {
        List<UUID> spaces = VoterSpaces.of(connection, voterId);
        if (spaces.isEmpty()) {
            return List.of();
        }
        return Sql.of(OPEN)
                .with(
                        voterId,
                        after.endsAt(),
                        after.endsAt(),
                        after.spaceId(),
                        after.spaceId(),
                        after.proposalId())
                .add(Sql.marks(spaces.size()), spaces.toArray())
                .add(WITHOUT_BALLOT, limit)
                .list(connection, PendingVotes::vote);
    }

    private static PendingVote vote(ResultSet row) throws SQLException {
        WeightScale scale = WeightScale.read(row);
        return new PendingVote(
                Columns.id(row, 1),
                Columns.id(row, 2),
                row.getString(3),
                Columns.instant(row, 4),
                Columns.instant(row, 5),
                Columns.number(row, 6).toString(),
                scale.decimals() == 0 ? null : scale.decimals(),
                scale.unit());
    }
}
