package com.rechain.dao.voting.box.electorate.invitee;

import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The SQL for invitees: people who may vote because they had an open invitation when the vote
 * began. An invitee is claimed when an account takes over that vote.
 */
public final class InviteeRows {

    private static final String BY_INVITATIONS =
            """
            SELECT box.proposal_id, box.space_id, invitee.invitee_id, invitee.voter_id, invitee.invitation_id
            FROM box FORCE INDEX (ix_box_has_invitees_state_space)
            STRAIGHT_JOIN electorate_invitee invitee ON invitee.proposal_id = box.proposal_id
            WHERE box.has_invitees = TRUE AND box.state = 'OPEN' AND box.ends_at > ?\
            """;
    private static final String UNCLAIMED =
            """
            SELECT invitee.invitation_id, invitee.invitee_id
            FROM box JOIN electorate_invitee invitee ON invitee.proposal_id = box.proposal_id
            WHERE box.proposal_id = ? AND (box.state = 'AWAITING_PAPER' OR (box.state = 'OPEN' AND box.ends_at > ?)) AND invitee.voter_id IS NULL\
            """;
    private static final String UNCLAIMED_PAGE =
            """
            SELECT invitee.invitee_id, MAX(invitee.invitation_id), MAX(invitee.weight) FROM electorate
            JOIN electorate_invitee invitee ON invitee.proposal_id = electorate.proposal_id
            WHERE electorate.proposal_id = ? AND electorate.state = 'READY'
                AND invitee.voter_id IS NULL AND invitee.invitee_id > ?
            GROUP BY invitee.invitee_id ORDER BY invitee.invitee_id LIMIT ?\
            """;
    // Locks the box: an admission after the close would contradict the logged attendance.
    private static final String LOCK_BOX_SHARED =
            "SELECT proposal_id FROM box FORCE INDEX (PRIMARY) WHERE proposal_id = ? AND state IN ('OPEN', 'AWAITING_PAPER') LOCK IN SHARE MODE";
    private static final String LOCK =
            """
            SELECT weight, voter_id FROM electorate_invitee FORCE INDEX (ix_electorate_invitee_proposal_invitee)
            WHERE proposal_id = ? AND invitee_id = ? FOR UPDATE\
            """;
    // The primary key rejects an account that is already in the electorate.
    private static final String INSERT_ENTRY =
            "INSERT IGNORE INTO electorate_entry (proposal_id, voter_id, own_weight, leaf_hash) VALUES (?, ?, ?, ?)";
    private static final String CLAIM =
            "UPDATE electorate_invitee SET voter_id = ? WHERE proposal_id = ? AND invitee_id = ?";
    private static final String INVITEE_ID_OF_VOTER =
            "SELECT invitee_id FROM electorate_invitee WHERE proposal_id = ? AND voter_id = ? LIMIT 1";

    private InviteeRows() {}

    /**
     * An invitee of an open vote.
     *
     * @param isReaddressed whether the invitation's mail address was corrected. A correction ends
     *     an invitation, so it must have happened after the vote started
     */
    record Invitee(
            UUID proposalId, UUID spaceId, UUID id, boolean isClaimed, boolean isReaddressed) {}

    private record LockedInvitation(BigInteger weight, boolean isClaimed) {}

    /** The invitees of open votes that match these accepted invitations. */
    static List<Invitee> byInvitations(
            Connection connection, List<PeopleApi.JoinedSpace> accepted, Instant now)
            throws SQLException {
        String placeholders = Sql.marks(accepted.size());
        Set<UUID> readdressed =
                accepted.stream()
                        .filter(one -> Boolean.TRUE.equals(one.readdressed()))
                        .map(PeopleApi.JoinedSpace::invitationId)
                        .collect(Collectors.toSet());
        return Sql.of(BY_INVITATIONS, now)
                .add(
                        " AND box.space_id IN " + placeholders,
                        accepted.stream().map(PeopleApi.JoinedSpace::spaceId).toArray())
                .add(
                        " AND invitee.invitation_id IN " + placeholders,
                        accepted.stream().map(PeopleApi.JoinedSpace::invitationId).toArray())
                .list(
                        connection,
                        row ->
                                new Invitee(
                                        Columns.id(row, 1),
                                        Columns.id(row, 2),
                                        Columns.id(row, 3),
                                        row.getBytes(4) != null,
                                        readdressed.contains(Columns.id(row, 5))));
    }

    /**
     * The ids of the invitees without an account, by invitation; none unless the vote waits for
     * paper, or is open and ends after {@code now}.
     */
    static Map<UUID, UUID> unclaimed(Connection connection, UUID proposalId, Instant now)
            throws SQLException {
        return Sql.of(UNCLAIMED, proposalId, now)
                .list(connection, row -> Map.entry(Columns.id(row, 1), Columns.id(row, 2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static List<UnclaimedInvitee> unclaimedAfter(
            Connection connection, UUID proposalId, UUID after, int limit) throws SQLException {
        return Sql.of(UNCLAIMED_PAGE, proposalId, after, limit)
                .list(
                        connection,
                        row ->
                                new UnclaimedInvitee(
                                        Columns.id(row, 1), Columns.id(row, 2), row.getString(3)));
    }

    /**
     * Assigns an invitee's vote to an account. Returns false if the invitee is already claimed, the
     * account is already a voter, or the ballots are final. Needs a transaction.
     */
    static boolean claim(Connection connection, Invitee invitee, UUID voterId) throws SQLException {
        UUID proposalId = invitee.proposalId();
        if (Sql.of(LOCK_BOX_SHARED, proposalId).ids(connection).isEmpty()) {
            return false;
        }
        List<LockedInvitation> rows =
                Sql.of(LOCK, proposalId, invitee.id())
                        .list(
                                connection,
                                row ->
                                        new LockedInvitation(
                                                Columns.number(row, 1), row.getBytes(2) != null));
        if (rows.stream().anyMatch(LockedInvitation::isClaimed)) {
            return false;
        }
        BigInteger weight = rows.getFirst().weight();
        byte[] leaf = Voter.invitee(invitee.id(), weight).leafHash();
        if (Sql.of(INSERT_ENTRY, proposalId, voterId, weight, leaf).update(connection) == 0) {
            return false;
        }
        Sql.of(CLAIM, voterId, proposalId, invitee.id()).update(connection);
        VoteRecord admitted =
                new VoteRecord(VoteRecord.Kind.INVITEE_ADMITTED, proposalId)
                        .with("inviteeId", invitee.id())
                        .with("voterId", voterId);
        LogRecordRows.append(
                connection,
                invitee.isReaddressed() ? admitted.with("readdressed", true) : admitted);
        return true;
    }

    /** The id under which a voter was frozen; empty if the voter was a member at the start. */
    public static Optional<UUID> inviteeOf(Connection connection, UUID proposalId, UUID voterId)
            throws SQLException {
        return Sql.of(INVITEE_ID_OF_VOTER, proposalId, voterId)
                .first(connection, row -> Columns.id(row, 1));
    }
}
