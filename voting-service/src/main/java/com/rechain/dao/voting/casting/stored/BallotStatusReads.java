package com.rechain.dao.voting.casting.stored;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.electorate.VoterLookup;
import com.rechain.dao.voting.box.electorate.VoterView;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.casting.stored.BallotStatusResource.BallotStatus;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads a caller's weight and ballot with one statement on the replica, and two more if weight is
 * delegated.
 */
@ApplicationScoped
public class BallotStatusReads {
    // The first columns match those of BallotReads, whose row mapper is reused.
    private static final String STATUS =
            """
            SELECT ballot.proposal_id, ballot.voter_id, ballot.revision, ballot.choice, ballot.weight, HEX(ballot.ballot_hash),
                revision.cast_at, revision.reason, revision.receipt, revision.weight, ballot.cast_at, entry.address,
                entry.own_weight, entry.received_weight, LOWER(HEX(entry.sources_root)), entry.overridden_weight, invitee.invitee_id,
                electorate.state, box.state, box.delegated, box.has_invitees
            FROM box STRAIGHT_JOIN electorate ON electorate.proposal_id = box.proposal_id
            LEFT JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = box.proposal_id AND ballot.voter_id = entry.voter_id
            LEFT JOIN ballot_revision revision
                ON revision.proposal_id = box.proposal_id AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            LEFT JOIN electorate_invitee invitee ON invitee.proposal_id = box.proposal_id AND invitee.voter_id = entry.voter_id
            WHERE box.proposal_id = ? LIMIT 1\
            """;
    private static final BallotStatus NO_VOTER = new BallotStatus(null, null);

    private final ReplicaReads replica;
    private final VoterLookup voters;
    private final BallotReads ballots;
    private final Clock clock;

    BallotStatusReads(ReplicaReads replica, VoterLookup voters, BallotReads ballots, Clock clock) {
        this.replica = replica;
        this.voters = voters;
        this.ballots = ballots;
        this.clock = clock;
    }

    private record Row(
            @Nullable Voter voter,
            @Nullable UUID inviteeId,
            BallotReads.@Nullable BallotRow ballot,
            boolean isReady,
            boolean isUnsealed,
            boolean delegated,
            boolean hasInvitees) {}

    private record RowWithView(Row row, @Nullable VoterView view) {}

    /**
     * The voter's weight and ballot. In a non-secret meeting vote, a proxy holder also gets the
     * ballots that they cast for others, which takes one more statement.
     */
    public BallotStatus find(Box box, UUID voterId) {
        BallotStatus own = own(box, voterId);
        VoterView voter = own.voter();
        if (voter == null || voter.received().isEmpty()) {
            return own;
        }
        List<UUID> givers =
                box.kind().proxyGivers(voter.received().stream().map(VoterView.FlowView::ownerId));
        List<MyBallot> forGivers =
                givers.isEmpty() ? List.of() : ballots.castByProxyHolder(box, voterId, givers);
        return forGivers.isEmpty() ? own : new BallotStatus(voter, own.ballot(), forGivers);
    }

    private BallotStatus own(Box box, UUID voterId) {
        Optional<RowWithView> read = replica.read(connection -> read(connection, box, voterId));
        VoterView view = read.map(RowWithView::view).orElse(null);
        if (view != null) {
            return new BallotStatus(
                    view,
                    read.map(found -> found.row().ballot()).map(ballots::withReceipt).orElse(null));
        }
        // The replica has no entry for the voter. That is final unless the vote may have just
        // opened or the voter may be an invitee; then ask the primary.
        boolean isCertainlyNoVoter =
                read.map(RowWithView::row)
                        .filter(row ->
                                row.isReady()
                                        ? !row.hasInvitees()
                                        : row.isUnsealed()
                                                || clock.instant().isBefore(box.startsAt()))
                        .isPresent();
        return isCertainlyNoVoter ? NO_VOTER : onPrimary(box, voterId);
    }

    private BallotStatus onPrimary(Box box, UUID voterId) {
        return voters.find(box, voterId, true)
                .map(found ->
                        new BallotStatus(
                                found.view(),
                                found.hasBallot()
                                        ? ballots.findOwn(box, voterId).orElse(null)
                                        : null))
                .orElse(NO_VOTER);
    }

    private static Optional<RowWithView> read(Connection connection, Box box, UUID voterId)
            throws SQLException {
        Row row =
                Sql.of(STATUS, voterId, box.proposalId())
                        .first(connection, found -> row(found, voterId))
                        .orElse(null);
        if (row == null) {
            return Optional.empty();
        }
        Voter voter = row.voter();
        if (voter == null || !row.isReady()) {
            return Optional.of(new RowWithView(row, null));
        }
        VoterView view =
                ElectorateReads.explain(
                        connection, box.proposalId(), voter, row.inviteeId(), row.delegated());
        return Optional.of(
                new RowWithView(
                        row, box.hidesUntilClose() && !row.isUnsealed() ? view.sealed() : view));
    }

    private static Row row(ResultSet row, UUID voterId) throws SQLException {
        BoxState state = BoxState.valueOf(row.getString(19));
        return new Row(
                row.getBigDecimal(13) == null
                        ? null
                        : new Voter(
                                voterId,
                                Columns.number(row, 13),
                                Columns.number(row, 14),
                                row.getString(15),
                                Columns.number(row, 16),
                                AddressColumn.read(row, 12)),
                Columns.idOrNull(row, 17),
                row.getInt(3) == 0 ? null : BallotReads.readRow(row),
                row.getString(18).equals("READY"),
                state == BoxState.CLOSED || state == BoxState.CANCELED,
                row.getBoolean(20),
                row.getBoolean(21));
    }
}
