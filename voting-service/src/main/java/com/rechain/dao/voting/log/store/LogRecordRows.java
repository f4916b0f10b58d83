package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.record.VoteRecord;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores the texts (records) of a vote's steps, whose hashes go into the public log. */
public final class LogRecordRows {
    private static final String ADD =
            "INSERT INTO log_record (proposal_id, record_hash, kind, document) VALUES (?, ?, ?, ?)";
    private static final String HASH_BY_KIND =
            "SELECT record_hash FROM log_record WHERE proposal_id = ? AND kind = ?";

    private static final String DOCUMENT =
            "SELECT document FROM log_record WHERE proposal_id = ? AND kind = ?";

    /** The value of the column {@code kind} for an addendum, which archives leave out. */
    private static final String ADDENDUM = "ADDENDUM";

    private LogRecordRows() {}

    /**
     * Stores a record and queues it for the log; returns its hash. Call it in the transaction of
     * the step that it records.
     */
    public static String append(Connection connection, VoteRecord record) throws SQLException {
        return append(connection, record.proposalId(), record.kind().name(), record);
    }

    /**
     * Like {@link #append}, for an addendum to a meeting's minutes. The log has it under an id of
     * its own, but its rows are the meeting's, because a transaction must stay in one shard.
     */
    public static void appendAddendum(Connection connection, UUID meetingId, VoteRecord record)
            throws SQLException {
        append(connection, meetingId, ADDENDUM, record);
    }

    /** The texts of a meeting's addenda, unordered. */
    public static List<String> addenda(Connection connection, UUID meetingId) throws SQLException {
        return Sql.of(DOCUMENT, meetingId, ADDENDUM).list(connection, row -> row.getString(1));
    }

    private static String append(
            Connection connection, UUID ownerId, String kind, VoteRecord record)
            throws SQLException {
        byte[] salt = RandomBytes.next(16);
        String document = record.canonical(HexFormat.of().formatHex(salt));
        String hash = Sha256.hex(document);
        Sql.of(ADD, ownerId, HexFormat.of().parseHex(hash), kind, document).update(connection);
        LogQueueRows.adding(ownerId, List.of(new LogEntry(record.proposalId(), hash)))
                .update(connection);
        return hash;
    }

    /**
     * The log entry of a vote's only record of a kind; empty if it has none or predates the log.
     */
    public static Optional<LogEntry> find(
            Connection connection, UUID proposalId, VoteRecord.Kind kind) throws SQLException {
        return Sql.of(HASH_BY_KIND, proposalId, kind)
                .first(
                        connection,
                        row -> new LogEntry(proposalId, HexFormat.of().formatHex(row.getBytes(1))));
    }

    /** The exact text of a vote's only record of a kind. */
    public static Optional<String> document(
            Connection connection, UUID proposalId, VoteRecord.Kind kind) throws SQLException {
        return documents(connection, proposalId, kind).stream().findFirst();
    }

    /** The texts of all of a vote's records of a kind, unordered. */
    public static List<String> documents(
            Connection connection, UUID proposalId, VoteRecord.Kind kind) throws SQLException {
        return Sql.of(DOCUMENT, proposalId, kind).list(connection, row -> row.getString(1));
    }
}
