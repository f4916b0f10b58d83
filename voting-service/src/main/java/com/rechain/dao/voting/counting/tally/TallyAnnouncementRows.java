package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.Sha256;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Records each vote's last tally.updated event, so that only one instance sends the next. */
final class TallyAnnouncementRows {
    private static final String PREPARE =
            "INSERT INTO tally_announcement (proposal_id, announced_at, fingerprint) VALUES ";
    private static final String IF_MISSING = " ON DUPLICATE KEY UPDATE announced_at = announced_at";
    private static final String CLAIM =
            """
            UPDATE tally_announcement SET announced_at = ?, fingerprint = ?
            WHERE proposal_id = ? AND announced_at <= ? AND fingerprint <> ?\
            """;

    private static final String COUNTERS_AND_FINGERPRINTS =
            """
            SELECT c.proposal_id, c.choice, SUM(c.weight), SUM(c.ballots), MIN(a.fingerprint)
            FROM tally_counter c LEFT JOIN tally_announcement a ON a.proposal_id = c.proposal_id
            WHERE c.proposal_id IN %s GROUP BY c.proposal_id, c.choice\
            """;
    private static final byte[] NOTHING = new byte[32];

    private TallyAnnouncementRows() {}

    /** Locks the rows of these proposals in the given order, and inserts missing ones. */
    static void lock(Connection connection, List<UUID> proposalIds) throws SQLException {
        Sql.of(PREPARE)
                .rows(proposalIds, id -> Sql.row(id, Instant.EPOCH, NOTHING))
                .add(IF_MISSING)
                .update(connection);
    }

    /**
     * The statement that claims the announcement of a tally whose row is locked. It changes no row
     * if these counters were already announced, or the last announcement is too recent.
     */
    static Sql claiming(
            UUID proposalId, Map<String, Count> counters, Instant now, Instant lastBefore) {
        byte[] fingerprint = fingerprint(counters);
        return Sql.of(CLAIM, now, fingerprint, proposalId, lastBefore, fingerprint);
    }

    /** A hash of a tally's counters, which does not depend on their order. */
    private static byte[] fingerprint(Map<String, Count> counters) {
        return Sha256.of(new TreeMap<>(counters).toString().getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * The proposals whose counters differ from the last announcement, found with one statement.
     * Proposals without counted ballots are left out.
     */
    static List<UUID> unannounced(Connection connection, List<UUID> proposalIds)
            throws SQLException {
        Map<UUID, CountersAndFingerprint> standings = new HashMap<>();
        Sql.of(COUNTERS_AND_FINGERPRINTS.formatted(Sql.marks(proposalIds.size())))
                .with(proposalIds.toArray())
                .forEach(connection, row -> add(standings, row));
        return standings.entrySet().stream()
                .filter(one -> one.getValue().isUnannounced())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void add(Map<UUID, CountersAndFingerprint> standings, ResultSet row)
            throws SQLException {
        byte[] announced = row.getBytes(5);
        standings
                .computeIfAbsent(
                        Columns.id(row, 1),
                        _ -> new CountersAndFingerprint(new HashMap<>(), announced))
                .add(row.getString(2), new Count(Columns.number(row, 3), row.getLong(4)));
    }

    /** A proposal's counters without zeros, and the fingerprint that was announced last. */
    @SuppressWarnings("ArrayRecordComponent") // compared by content, below
    private record CountersAndFingerprint(
            Map<String, Count> counters, byte @Nullable [] announced) {
        void add(String choice, Count count) {
            if (!count.isZero()) {
                counters.put(choice, count);
            }
        }

        boolean isUnannounced() {
            return !counters.isEmpty() && !Arrays.equals(fingerprint(counters), announced);
        }
    }
}
