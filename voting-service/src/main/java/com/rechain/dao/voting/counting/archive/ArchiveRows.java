package com.rechain.dao.voting.counting.archive;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.record.BallotLabel;
import com.rechain.dao.tally.record.EligibleVoter;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.voting.box.electorate.store.AddressColumn;
import com.rechain.dao.voting.secret.election.CredentialRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL that reads the lines of an archive, page by page. */
final class ArchiveRows {
    static final int PAGE = 5_000;

    private static final String ENTRIES =
            """
            SELECT position, record_hash FROM log_entry FORCE INDEX (ix_log_entry_proposal_position)
            WHERE lane = 0 AND proposal_id = ? AND position > ? AND position < ? ORDER BY position LIMIT ?\
            """;
    private static final String RECORDS =
            """
            SELECT record_hash, document FROM log_record
            WHERE proposal_id = ? AND record_hash > ? AND kind <> 'ADDENDUM' ORDER BY record_hash LIMIT ?\
            """;
    // Excludes admitted invitees: they have an entry, but were frozen under their invitee id.
    private static final String MEMBERS =
            """
            SELECT entry.voter_id, entry.own_weight, entry.received_weight, entry.sources_root, entry.address
            FROM electorate_entry entry
            LEFT JOIN electorate_invitee invitee ON invitee.proposal_id = entry.proposal_id AND invitee.voter_id = entry.voter_id
            WHERE entry.proposal_id = ? AND entry.voter_id > ? AND invitee.voter_id IS NULL ORDER BY entry.voter_id LIMIT ?\
            """;
    private static final String INVITEES =
            """
            SELECT invitee_id, MAX(weight) FROM electorate_invitee
            WHERE proposal_id = ? AND invitee_id > ? GROUP BY invitee_id ORDER BY invitee_id LIMIT ?\
            """;
    private static final String FLOWS =
            """
            SELECT flow_no, amount, owner_id, path FROM electorate_flow
            WHERE proposal_id = ? AND flow_no > ? ORDER BY flow_no LIMIT ?\
            """;
    private static final String BALLOTS =
            """
            SELECT ballot.voter_id, ballot.choice, ballot.weight, revision.reason, revision.receipt, revision.signature
            FROM ballot FORCE INDEX (PRIMARY)
            LEFT JOIN ballot_revision revision ON revision.proposal_id = ballot.proposal_id
                AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision
            WHERE ballot.proposal_id = ? AND ballot.voter_id > ? ORDER BY ballot.voter_id LIMIT ?\
            """;

    private static final String LABELS =
            """
            SELECT voter_id, revision, nonce, ballot_hash, CASE WHEN receipt LIKE '%"castBy"%' THEN receipt ELSE '' END
            FROM ballot_revision
            WHERE proposal_id = ? AND voter_id >= ? AND (voter_id > ? OR revision > ?) ORDER BY voter_id, revision LIMIT ?\
            """;

    private static final String REPLACED =
            """
            SELECT revision.voter_id, revision.revision, revision.receipt FROM ballot_revision revision
            STRAIGHT_JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = revision.proposal_id
                AND ballot.voter_id = revision.voter_id AND ballot.revision > revision.revision
            WHERE revision.proposal_id = ? AND revision.voter_id >= ? AND (revision.voter_id > ? OR revision.revision > ?)
            ORDER BY revision.voter_id, revision.revision LIMIT ?\
            """;

    private ArchiveRows() {}

    /** A line of a file, and the key after which the next page begins. */
    record Line<K>(K key, String text) {}

    record Revision(UUID voterId, int number) {
        static final Revision BEFORE_ALL = new Revision(Ids.BEFORE_ALL, 0);
    }

    /** A page of the vote's entries in the public log: position and hash, below {@code size}. */
    static List<Line<Long>> entries(Connection connection, UUID proposalId, long after, long size)
            throws SQLException {
        return Sql.of(ENTRIES, proposalId, after, size, PAGE)
                .list(
                        connection,
                        row ->
                                new Line<>(
                                        row.getLong(1), HexFormat.of().formatHex(row.getBytes(2))));
    }

    /** A page of the vote's log records, keyed by their hashes. */
    static List<Line<String>> records(Connection connection, UUID proposalId, String after)
            throws SQLException {
        return Sql.of(RECORDS, proposalId, HexFormat.of().parseHex(after), PAGE)
                .list(
                        connection,
                        row ->
                                new Line<>(
                                        HexFormat.of().formatHex(row.getBytes(1)),
                                        row.getString(2)));
    }

    static List<Line<UUID>> members(Connection connection, UUID proposalId, UUID after)
            throws SQLException {
        return Sql.of(MEMBERS, proposalId, after, PAGE)
                .list(
                        connection,
                        row -> {
                            byte[] sources = row.getBytes(4);
                            return line(
                                    new EligibleVoter(
                                            Columns.id(row, 1),
                                            Columns.number(row, 2),
                                            Columns.number(row, 3),
                                            sources == null
                                                    ? null
                                                    : HexFormat.of().formatHex(sources)),
                                    AddressColumn.read(row, 5));
                        });
    }

    static List<Line<UUID>> invitees(Connection connection, UUID proposalId, UUID after)
            throws SQLException {
        return Sql.of(INVITEES, proposalId, after, PAGE)
                .list(
                        connection,
                        row ->
                                line(
                                        new EligibleVoter(
                                                Columns.id(row, 1),
                                                Columns.number(row, 2),
                                                BigInteger.ZERO,
                                                null),
                                        null));
    }

    static List<Line<Integer>> flows(Connection connection, UUID proposalId, int after)
            throws SQLException {
        return Sql.of(FLOWS, proposalId, after, PAGE)
                .list(
                        connection,
                        row ->
                                new Line<>(
                                        row.getInt(1),
                                        "{\"amount\":\"%s\",\"ownerId\":\"%s\",\"path\":%s}"
                                                .formatted(
                                                        Columns.number(row, 2),
                                                        Columns.id(row, 3),
                                                        row.getString(4))));
    }

    static List<Line<UUID>> ballots(Connection connection, UUID proposalId, UUID after, int limit)
            throws SQLException {
        return Sql.of(BALLOTS, proposalId, after, limit)
                .list(
                        connection,
                        row -> {
                            String reason = row.getString(4);
                            byte[] signature = row.getBytes(6);
                            UUID voterId = Columns.id(row, 1);
                            return new Line<>(
                                    voterId,
                                    "{\"voterId\":\""
                                            + voterId
                                            + "\",\"choice\":"
                                            + row.getString(2)
                                            + ",\"weight\":\""
                                            + Columns.number(row, 3)
                                            + "\",\"reason\":"
                                            + (reason == null
                                                    ? "null"
                                                    : CanonicalJson.text(
                                                            JsonNodeFactory.instance.textNode(
                                                                    reason)))
                                            + ",\"receipt\":"
                                            + row.getString(5)
                                            + (signature == null
                                                    ? ""
                                                    : ",\"signature\":\""
                                                            + Hex.of(signature)
                                                            + "\"")
                                            + "}");
                        });
    }

    /**
     * The label (log record that names the voter) of every ballot ever cast, even if not logged.
     */
    static List<Line<Revision>> labels(Connection connection, UUID proposalId, Revision after)
            throws SQLException {
        return Sql.of(LABELS, proposalId, after.voterId(), after.voterId(), after.number(), PAGE)
                .list(
                        connection,
                        row -> {
                            Revision key = new Revision(Columns.id(row, 1), row.getInt(2));
                            HexFormat hex = HexFormat.of();
                            return new Line<>(
                                    key,
                                    HolderBallot.label(
                                            new BallotLabel(
                                                    proposalId,
                                                    key.voterId(),
                                                    key.number(),
                                                    hex.formatHex(row.getBytes(3)),
                                                    hex.formatHex(row.getBytes(4))),
                                            HolderBallot.holderIn(row.getString(5))));
                        });
    }

    /**
     * The receipts of replaced ballots. Publish them only for a secret vote: others show choices.
     */
    static List<Line<Revision>> replaced(Connection connection, UUID proposalId, Revision after)
            throws SQLException {
        return Sql.of(REPLACED, proposalId, after.voterId(), after.voterId(), after.number(), PAGE)
                .list(
                        connection,
                        row ->
                                new Line<>(
                                        new Revision(Columns.id(row, 1), row.getInt(2)),
                                        row.getString(3)));
    }

    static List<Line<UUID>> credentials(Connection connection, UUID proposalId, UUID after)
            throws SQLException {
        return CredentialRows.page(connection, proposalId, after, PAGE).stream()
                .map(one -> new Line<>(one.voterId(), one.line()))
                .toList();
    }

    private static Line<UUID> line(EligibleVoter voter, @Nullable String address) {
        return new Line<>(voter.voterId(), voter.canonical(address));
    }
}
