package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.overview.myvotes.MyVotes.BallotInVote;
import com.rechain.dao.voting.overview.myvotes.OpenVoteRows.OpenVote;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Reads a person's open votes and newest ballots for the start page, in one statement. The open
 * votes are sorted here rather than in SQL.
 *
 * @param open the votes without a ballot, by their end; incomplete if {@link #isTruncated}
 * @param cast the newest ballots, one more than the page size
 */
record OverviewRows(List<OpenVote> open, List<BallotInVote> cast) {
    static final int MAX_OPEN = 200;

    // Columns 1 to 11 match those of OpenVoteRows, whose row mapper is reused.
    private static final String OPEN =
            """
            (SELECT box.proposal_id, box.space_id, box.title, box.starts_at, box.ends_at,
                entry.own_weight + entry.received_weight - entry.overridden_weight,
                electorate.weight_decimals, electorate.weight_unit, box.has_invitees,
                IF(entry.own_weight + entry.received_weight > entry.overridden_weight, 1, 0),
                electorate.block_hash, ballot.choice, ballot.cast_at, box.state, box.outcome, box.stopped_as
            FROM box FORCE INDEX (ix_box_state_space_ends_at)
            STRAIGHT_JOIN electorate ON electorate.proposal_id = box.proposal_id
            LEFT JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = box.proposal_id AND ballot.voter_id = ?
            WHERE box.state = 'OPEN' AND box.meeting IS NULL AND ballot.voter_id IS NULL AND box.ends_at > ?
                AND box.space_id IN \
            """;

    // Vitess cannot plan the union unless this part selects the columns that it sorts by.
    private static final String CAST =
            """
             LIMIT ?)
            UNION ALL
            (SELECT ballot.proposal_id, box.space_id, box.title, box.starts_at, box.ends_at,
                NULL, NULL, NULL, NULL, NULL, NULL, ballot.choice, ballot.cast_at, box.state, box.outcome, box.stopped_as
            FROM ballot FORCE INDEX (ix_ballot_voter_cast_at) STRAIGHT_JOIN box ON box.proposal_id = ballot.proposal_id
            WHERE ballot.voter_id = ? AND NOT box.rehearsal ORDER BY ballot.cast_at DESC, ballot.proposal_id DESC LIMIT ?)\
            """;

    /** The order of ids in the database. */
    private static final Comparator<UUID> BY_BYTES =
            Comparator.comparing(Ids::toBytes, Arrays::compareUnsigned);

    private static final Comparator<PendingVote> BY_END =
            Comparator.comparing(PendingVote::endsAt)
                    .thenComparing(PendingVote::spaceId, BY_BYTES)
                    .thenComparing(PendingVote::proposalId, BY_BYTES);

    static OverviewRows read(
            Connection connection, UUID voterId, Collection<UUID> spaceIds, Instant now)
            throws SQLException {
        Collection<UUID> spaces = spaceIds.isEmpty() ? List.of(Ids.BEFORE_ALL) : spaceIds;
        List<OpenVote> open = new ArrayList<>();
        List<BallotInVote> cast = new ArrayList<>();
        Sql.of(OPEN, voterId, voterId, now)
                .inList(spaces)
                .add(CAST, MAX_OPEN, voterId, PageLimit.DEFAULT + 1)
                .list(
                        connection,
                        row ->
                                row.getString(12) == null
                                        ? open.add(OpenVoteRows.vote(row))
                                        : cast.add(cast(row)));
        // A union promises no order.
        open.sort(Comparator.comparing(OpenVote::vote, BY_END));
        cast.sort(
                Comparator.comparing(BallotInVote::firstCastAt)
                        .thenComparing(BallotInVote::proposalId, BY_BYTES)
                        .reversed());
        return new OverviewRows(open, cast);
    }

    boolean isTruncated() {
        return open.size() == MAX_OPEN;
    }

    private static BallotInVote cast(ResultSet row) throws SQLException {
        return new BallotInVote(
                new BoxStatus(
                        Columns.id(row, 1),
                        BoxState.valueOf(row.getString(14)),
                        row.getString(15),
                        Columns.instant(row, 4),
                        Columns.instant(row, 5)),
                Columns.id(row, 2),
                row.getString(3),
                row.getString(12),
                Columns.instant(row, 13),
                row.getString(16));
    }
}
