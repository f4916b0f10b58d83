package com.rechain.dao.voting.casting.stored;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import com.rechain.dao.voting.log.LogReads;
import com.rechain.dao.voting.log.LogSigner;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads ballots: lists from the replica, as fresh as the caller needs, and a voter's own ballot
 * from the primary.
 */
@ApplicationScoped
public class BallotReads {
    private static final String COLUMNS =
            """
            SELECT ballot.proposal_id, ballot.voter_id, ballot.revision, ballot.choice, ballot.weight,
                HEX(ballot.ballot_hash), revision.cast_at, revision.reason, revision.receipt, revision.weight,
                ballot.cast_at, revision.address
            FROM ballot JOIN ballot_revision revision ON revision.proposal_id = ballot.proposal_id
                AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            """;
    private static final String BALLOT_OF_VOTER =
            COLUMNS + "WHERE ballot.proposal_id = ? AND ballot.voter_id = ?";
    private static final String BY_HOLDER =
            COLUMNS + "WHERE ballot.proposal_id = ? AND ballot.cast_by = ? AND ballot.voter_id IN ";
    private static final String REVISION =
            "SELECT revision FROM ballot WHERE proposal_id = ? AND voter_id = ?";
    // Ballots are sorted by the time of their voter's first ballot, so that a replaced ballot does
    // not move while clients page through the list. The first condition gives the query optimiser
    // an index range; the second finds the exact position within one instant.
    private static final String BALLOTS_OF_PROPOSAL =
            COLUMNS
                    + """
                    WHERE ballot.proposal_id = ? AND ballot.cast_at <= ?
                        AND (ballot.cast_at < ? OR ballot.voter_id < ?)
                    ORDER BY ballot.cast_at DESC, ballot.voter_id DESC LIMIT ?\
                    """;
    // The weight is not indexed: that would slow down every ballot for a rarely used list.
    private static final String BY_WEIGHT =
            COLUMNS
                    + """
                    WHERE ballot.proposal_id = ? AND ballot.weight <= ?
                      AND (ballot.weight < ? OR ballot.voter_id < ?)
                    ORDER BY ballot.weight DESC, ballot.voter_id DESC LIMIT ?\
                    """;
    private static final BigInteger MAX_WEIGHT = BigInteger.TEN.pow(38).subtract(BigInteger.ONE);
    private static final String BALLOTS_OF_VOTER =
            COLUMNS
                    + """
                    WHERE ballot.voter_id = ? AND ballot.cast_at <= ?
                        AND (ballot.cast_at < ? OR ballot.proposal_id < ?)
                    ORDER BY ballot.cast_at DESC, ballot.proposal_id DESC LIMIT ?\
                    """;
    private static final Instant END_OF_TIME = Instant.parse("9999-12-31T23:59:59Z");

    private final PrimaryFirstReads reads;
    private final ReplicaReads replica;
    private final LogSigner signer;

    private final LogReads log;

    BallotReads(PrimaryFirstReads reads, ReplicaReads replica, LogSigner signer, LogReads log) {
        this.log = log;
        this.signer = signer;
        this.reads = reads;
        this.replica = replica;
    }

    public Optional<MyBallot> findOwn(Box box, UUID voterId) {
        return reads.read(connection ->
                        Sql.of(BALLOT_OF_VOTER, box.proposalId(), voterId)
                                .first(connection, BallotReads::readRow))
                .map(this::withReceipt);
    }

    /** The current ballots that this proxy holder has cast for any of these represented members. */
    List<MyBallot> castByProxyHolder(Box box, UUID holderId, List<UUID> giverIds) {
        return reads
                .read(connection ->
                        Sql.of(BY_HOLDER, box.proposalId(), holderId)
                                .inList(giverIds)
                                .list(connection, BallotReads::readRow))
                .stream()
                .map(this::withReceipt)
                .toList();
    }

    /** The revision of a voter's current ballot; 0 if there is none. */
    public int revision(Box box, UUID voterId) {
        return reads.read(connection ->
                        Sql.of(REVISION, box.proposalId(), voterId)
                                .first(connection, row -> row.getInt(1)))
                .orElse(0);
    }

    /** Current ballots of a proposal, sorted by each voter's first ballot, newest first. */
    public Page<PublicBallot> ofProposal(Box box, int limit, @Nullable String cursor) {
        List<BallotRow> rows = page(BALLOTS_OF_PROPOSAL, box.proposalId(), limit, cursor);
        return Page.of(
                        rows,
                        limit,
                        last -> Cursor.encode(last.firstCastAt(), last.ballot().voterId()))
                .map(BallotRow::ballot);
    }

    /** Current ballots of a proposal, the largest weight first. */
    Page<PublicBallot> byWeight(Box box, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        UUID id = after == null ? Ids.AFTER_ALL : after.uuid(0);
        BigInteger weight =
                after == null
                        ? MAX_WEIGHT
                        : after.bigNumber(1).min(MAX_WEIGHT).max(BigInteger.ZERO);
        Sql select = Sql.of(BY_WEIGHT, box.proposalId(), weight, weight, id, limit + 1);
        return Page.of(
                replica.read(connection -> select.list(connection, BallotReads::ballot)),
                limit,
                last -> Cursor.encode(last.voterId(), last.weight()));
    }

    /** Current ballots of a voter, sorted by the first ballot on each proposal, newest first. */
    public Page<MyBallot> ofVoter(UUID voterId, int limit, @Nullable String cursor) {
        List<BallotRow> rows = page(BALLOTS_OF_VOTER, voterId, limit, cursor);
        return Page.of(rows, limit, last -> Cursor.encode(last.firstCastAt(), last.proposalId()))
                .map(this::withReceipt);
    }

    /** A ballot and the instant by which it is sorted. */
    record BallotRow(UUID proposalId, PublicBallot ballot, String receipt, Instant firstCastAt) {}

    private List<BallotRow> page(String sql, UUID of, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        Instant castAt = after == null ? END_OF_TIME : after.instant(0);
        UUID id = after == null ? Ids.AFTER_ALL : after.uuid(1);
        return replica.read(connection ->
                Sql.of(sql, of, castAt, castAt, id, limit + 1)
                        .list(connection, BallotReads::readRow));
    }

    static BallotRow readRow(ResultSet row) throws SQLException {
        return new BallotRow(
                Columns.id(row, 1), ballot(row), row.getString(9), Columns.instant(row, 11));
    }

    private static PublicBallot ballot(ResultSet row) throws SQLException {
        return new PublicBallot(
                Columns.id(row, 2),
                AddressColumn.read(row, 12),
                row.getInt(3),
                row.getString(4),
                row.getString(8),
                row.getString(5),
                row.getString(10),
                row.getString(6).toLowerCase(Locale.ROOT),
                Columns.instant(row, 7),
                HolderBallot.holderIn(row.getString(9)));
    }

    MyBallot withReceipt(BallotRow row) {
        PublicBallot ballot = row.ballot();
        return new MyBallot(
                row.proposalId(),
                ballot.voterId(),
                ballot.revision(),
                ballot.choice(),
                ballot.reason(),
                ballot.weight(),
                ballot.castWeight(),
                ballot.ballotHash(),
                ballot.castAt(),
                row.receipt(),
                signer.signReceipt(row.receipt()),
                log.existedAt(ballot.castAt()) ? signer.fingerprint() : null);
    }
}
