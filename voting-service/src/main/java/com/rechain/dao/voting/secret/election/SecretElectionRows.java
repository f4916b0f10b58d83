package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The SQL of secret votes' cryptographic state ("elections") and their partial decryptions. */
public final class SecretElectionRows {
    private static final String ADD =
            """
            INSERT INTO secret_election (proposal_id, election, trustees, group_id, open_within_days, sealed_keys, due_at)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String FIND =
            "SELECT election, trustees, group_id, open_within_days, tally, totals FROM secret_election WHERE proposal_id = ?";
    private static final String KEYS =
            "SELECT sealed_keys FROM secret_election WHERE proposal_id = ? AND sealed_keys IS NOT NULL";
    private static final String DUE =
            "SELECT proposal_id FROM secret_election WHERE due_at <= ? ORDER BY due_at LIMIT 50";
    private static final String ANY_DUE = "SELECT 1 FROM secret_election WHERE due_at <= ?";
    private static final String CHECKING =
            "UPDATE secret_election SET checking_until = ? WHERE proposal_id = ?";
    private static final String IS_CHECKING =
            "SELECT 1 FROM secret_election WHERE proposal_id = ? AND checking_until > ?";
    private static final String CLAIM =
            "UPDATE secret_election SET due_at = ? WHERE proposal_id = ? AND due_at <= ?";
    private static final String RELEASE =
            "UPDATE secret_election SET due_at = ? WHERE proposal_id = ? AND due_at = ?";
    private static final String WAKE =
            "UPDATE secret_election SET due_at = ? WHERE proposal_id = ? AND due_at IS NOT NULL";
    private static final String PROLONG =
            "UPDATE secret_election SET open_within_days = open_within_days + ? WHERE proposal_id = ?";
    private static final String TALLY =
            "UPDATE secret_election SET tally = ? WHERE proposal_id = ? AND tally IS NULL";
    private static final String END =
            "UPDATE secret_election SET totals = ?, sealed_keys = NULL, due_at = NULL WHERE proposal_id = ? AND due_at IS NOT NULL";
    private static final String ADD_DECRYPTION =
            "INSERT INTO secret_decryption (proposal_id, owner, decryption) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE owner = owner";
    private static final String DECRYPTIONS =
            "SELECT owner, decryption FROM secret_decryption WHERE proposal_id = ?";

    private SecretElectionRows() {}

    static void add(Connection connection, SecretElection row, byte[] sealedKeys, Instant due)
            throws SQLException {
        Sql.of(ADD)
                .with(
                        row.proposalId(),
                        row.election(),
                        row.trustees(),
                        row.groupId(),
                        row.openWithinDays(),
                        sealedKeys,
                        due)
                .update(connection);
    }

    public static Optional<SecretElection> find(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(FIND, proposalId)
                .first(
                        connection,
                        row ->
                                new SecretElection(
                                        proposalId,
                                        row.getString(1),
                                        row.getString(2),
                                        Columns.idOrNull(row, 3),
                                        row.getInt(4),
                                        row.getString(5),
                                        totals(row.getString(6))));
    }

    /** The encrypted keys; empty before the vote opens, and after its result or cancellation. */
    public static Optional<byte[]> sealedKeys(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(KEYS, proposalId).first(connection, row -> row.getBytes(1));
    }

    public static List<UUID> due(Connection connection, Instant now) throws SQLException {
        return Sql.of(DUE, now).ids(connection);
    }

    /** A query that returns a row if {@link #due} would return a vote. */
    public static List<Sql> anyDue(Instant now) {
        return List.of(Sql.of(ANY_DUE, now));
    }

    /** Delays closing until {@code until}, for timely ballots that still await their check. */
    public static int delayClosing(Connection connection, UUID proposalId, Instant until)
            throws SQLException {
        return Sql.of(CHECKING, until, proposalId).update(connection);
    }

    /** Whether an instance still checks ballots of this vote. */
    public static boolean isChecking(Connection connection, UUID proposalId, Instant now)
            throws SQLException {
        return Sql.of(IS_CHECKING, proposalId, now).exists(connection);
    }

    /** Claims a due vote until {@code until}; returns false if another instance came first. */
    public static boolean claim(Connection connection, UUID proposalId, Instant now, Instant until)
            throws SQLException {
        return Sql.of(CLAIM, until, proposalId, now).update(connection) == 1;
    }

    /**
     * Releases a claim and sets the next due time, unless {@link #makeDue} has changed it since.
     */
    public static int release(Connection connection, UUID proposalId, Instant until, Instant next)
            throws SQLException {
        return Sql.of(RELEASE, next, proposalId, until).update(connection);
    }

    /** Makes the vote's next step due now; returns 0 if the vote is already finished. */
    public static int makeDue(Connection connection, UUID proposalId, Instant now)
            throws SQLException {
        return Sql.of(WAKE, now, proposalId).update(connection);
    }

    /** Extends the trustees' deadline by the days that the vote waited for its paper sheet. */
    public static void extendDeadline(Connection connection, UUID proposalId, long days)
            throws SQLException {
        Sql.of(PROLONG, days, proposalId).update(connection);
    }

    /** Stores the encrypted totals; returns false if they are already stored. */
    public static boolean storeTally(Connection connection, UUID proposalId, String tally)
            throws SQLException {
        return Sql.of(TALLY, tally, proposalId).update(connection) == 1;
    }

    /**
     * Stores the totals, deletes the keys and unschedules the vote.
     *
     * @param totals null for a vote that is never decrypted
     */
    public static int finishAndDeleteKeys(
            Connection connection, UUID proposalId, @Nullable List<BigInteger> totals)
            throws SQLException {
        String text =
                totals == null
                        ? null
                        : totals.stream()
                                .map(BigInteger::toString)
                                .collect(Collectors.joining(","));
        return Sql.of(END, text, proposalId).update(connection);
    }

    /** Stores a partial decryption, unless this owner already has one. */
    public static int addDecryption(Connection connection, UUID proposalId, int owner, String text)
            throws SQLException {
        return Sql.of(ADD_DECRYPTION, proposalId, owner, text).update(connection);
    }

    public static SortedMap<Integer, String> decryptions(Connection connection, UUID proposalId)
            throws SQLException {
        SortedMap<Integer, String> all = new TreeMap<>();
        Sql.of(DECRYPTIONS, proposalId)
                .forEach(connection, row -> all.put(row.getInt(1), row.getString(2)));
        return all;
    }

    private static @Nullable List<BigInteger> totals(@Nullable String text) {
        return text == null ? null : Stream.of(text.split(",")).map(BigInteger::new).toList();
    }
}
