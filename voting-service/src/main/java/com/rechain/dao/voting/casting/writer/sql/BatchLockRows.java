package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.BallotKey;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.KeyedRequest;
import com.rechain.dao.voting.box.ballot.Receipt;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts.UsedKey;
import com.rechain.dao.voting.casting.writer.decision.FlowKey;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Locks and reads the data needed to decide a batch, always in the same order: the boxes, the
 * electorate entries, then the rows that these locks protect. Entries are locked in key order, so
 * that two writers with the same voters wait for each other instead of deadlocking. If an
 * electorate has delegated weight, its flows are read first, and the entries of the delegates who
 * may lose weight are locked in the same order.
 */
final class BatchLockRows {
    // The lock on the electorate entry also serializes one voter's ballots across instances. A
    // locking read sees the latest rows, even after waiting for a lock.
    private static final String ENTRIES =
            """
            SELECT entry.proposal_id, entry.voter_id, entry.own_weight + entry.received_weight - entry.overridden_weight,
                ballot.revision, ballot.choice, LOWER(HEX(ballot.reason_hash)), ballot.weight, revision.cast_at, revision.receipt,
                LOWER(HEX(used.request_hash)), used.body
            FROM electorate_entry entry FORCE INDEX (PRIMARY)
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = entry.proposal_id AND ballot.voter_id = entry.voter_id
            LEFT JOIN ballot_revision revision
                ON revision.proposal_id = entry.proposal_id AND revision.voter_id = entry.voter_id AND revision.revision = ballot.revision
            LEFT JOIN idempotency_key used ON used.scope_id = entry.proposal_id AND used.caller_id = entry.voter_id AND used.request_key = ?
            WHERE %s ORDER BY entry.proposal_id, entry.voter_id FOR UPDATE\
            """;

    private static final String KEYS =
            """
            SELECT scope_id, caller_id, request_key, LOWER(HEX(request_hash)), body FROM idempotency_key
            WHERE scope_id IN %s AND (%s)\
            """;
    private static final String HASH =
            "SELECT LOWER(HEX(ballot_hash)) FROM ballot_revision WHERE proposal_id = ? AND voter_id = ? AND revision = ?";

    private BatchLockRows() {}

    /** Begins the transaction, takes the locks and reads the facts. */
    static BatchFacts beginAndLock(Connection connection, List<SubmittedBallot> casts)
            throws SQLException {
        SortedSet<BallotKey> keys = new TreeSet<>();
        SortedSet<UUID> proposals = new TreeSet<>();
        for (SubmittedBallot cast : casts) {
            keys.add(cast.key());
            proposals.add(cast.box().proposalId());
        }
        Map<UUID, BoxStatus> boxes =
                BoxRows.beginAndLock(
                        connection,
                        proposals,
                        casts.stream().anyMatch(VoteEndMover::mayMoveTheEnd));
        List<BallotKey> delegated =
                keys.stream().filter(key -> isDelegated(boxes.get(key.proposalId()))).toList();
        Map<BallotKey, List<FlowKey.LiveFlow>> liveFlows =
                LiveFlowRows.findByVoter(connection, delegated);
        liveFlows.values().forEach(flows -> flows.forEach(flow -> keys.add(flow.target())));
        List<KeyedRequest> requests =
                casts.stream().map(SubmittedBallot::request).filter(Objects::nonNull).toList();
        Entries entries =
                lockEntries(
                        connection, keys, requests.size() == 1 ? requests.getFirst().key() : "");
        if (!liveFlows.isEmpty()) {
            liveFlows = LiveFlowRows.findByVoter(connection, liveFlows.keySet());
        }
        return new BatchFacts(
                boxes,
                entries.weights(),
                entries.current(),
                requests.size() > 1 ? usedKeys(connection, requests) : entries.used(),
                liveFlows);
    }

    /** The locked entries, with their ballots and the uses of one idempotency key. */
    record Entries(
            Map<BallotKey, BigInteger> weights,
            Map<BallotKey, CurrentBallot> current,
            Map<KeyedRequest.ScopedKey, UsedKey> used) {}

    private static boolean isDelegated(@Nullable BoxStatus box) {
        return box != null && box.delegated();
    }

    /**
     * Locks electorate entries. Also looks up the idempotency key {@code requestKey}, unless empty.
     */
    static Entries lockEntries(Connection connection, Collection<BallotKey> keys, String requestKey)
            throws SQLException {
        Entries found = new Entries(new HashMap<>(), new HashMap<>(), new HashMap<>());
        Sql.of(ENTRIES.formatted(BallotKeyClause.where("entry", "voter_id", keys)), requestKey)
                .with(BallotKeyClause.values(keys).toArray())
                .list(connection, row -> add(row, requestKey, found));
        return found;
    }

    private static BallotKey add(ResultSet row, String requestKey, Entries found)
            throws SQLException {
        BallotKey key = BallotKeyClause.key(row);
        found.weights().put(key, Columns.number(row, 3));
        if (row.getInt(4) > 0) {
            found.current()
                    .put(
                            key,
                            new CurrentBallot(
                                    row.getInt(4),
                                    row.getString(5),
                                    row.getString(6),
                                    Columns.number(row, 7),
                                    Columns.instant(row, 8),
                                    row.getString(9)));
        }
        if (row.getString(10) != null) {
            found.used()
                    .put(
                            new KeyedRequest.ScopedKey(key.proposalId(), key.voterId(), requestKey),
                            new UsedKey(row.getString(10), row.getString(11)));
        }
        return key;
    }

    private static Map<KeyedRequest.ScopedKey, UsedKey> usedKeys(
            Connection connection, List<KeyedRequest> requests) throws SQLException {
        List<UUID> scopes = requests.stream().map(KeyedRequest::proposalId).distinct().toList();
        List<String> slots = new ArrayList<>();
        requests.forEach(_ -> slots.add("(scope_id = ? AND caller_id = ? AND request_key = ?)"));
        Map<KeyedRequest.ScopedKey, UsedKey> used = new HashMap<>();
        try (PreparedStatement select =
                connection.prepareStatement(
                        KEYS.formatted(Sql.marks(scopes.size()), String.join(" OR ", slots)))) {
            int index = 1;
            for (UUID scope : scopes) {
                Columns.set(select, index++, scope);
            }
            for (KeyedRequest request : requests) {
                Columns.set(select, index++, request.proposalId());
                Columns.set(select, index++, request.voterId());
                select.setString(index++, request.key());
            }
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    used.put(
                            new KeyedRequest.ScopedKey(
                                    Columns.id(row, 1), Columns.id(row, 2), row.getString(3)),
                            new UsedKey(row.getString(4), row.getString(5)));
                }
            }
        }
        return used;
    }

    /** Whether exactly this ballot was recorded. Its hash is unique because it includes a nonce. */
    static boolean isRecorded(Connection connection, Receipt receipt) throws SQLException {
        return Sql.of(HASH, receipt.proposalId(), receipt.voterId(), receipt.revision())
                .first(connection, row -> receipt.ballotHash().equals(row.getString(1)))
                .orElse(false);
    }
}
