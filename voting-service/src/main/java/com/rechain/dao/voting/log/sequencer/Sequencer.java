package com.rechain.dao.voting.log.sequencer;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.log.Tile;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.voting.log.LogSigner;
import com.rechain.dao.voting.log.store.LogEntryRows;
import com.rechain.dao.voting.log.store.LogHead;
import com.rechain.dao.voting.log.store.LogHeadRows;
import com.rechain.dao.voting.log.store.LogNodeRows;
import com.rechain.dao.voting.log.store.LogQueueRows;
import com.rechain.dao.voting.log.store.LogQueueRows.QueuedEntries;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves queued entries into the public log, and signs a checkpoint. The lease only avoids duplicate
 * work: each statement commits separately and fails if another sequencer came first, so a sequencer
 * may crash anywhere, and two may run at once. Not thread-safe.
 */
public final class Sequencer {
    private static final int MAX_ROWS = 1_000;
    private static final int MAX_ENTRIES = 5_000;

    private final UUID id = Ids.next();
    private final LogOriginTracker origins;
    private final LogSigner signer;
    private final int shards;
    private volatile @Nullable Instant oldestQueued;
    private boolean hasFormat;
    private boolean hasSeenOwnKey;

    /** {@code shards} must be a multiple of the number of database shards. */
    Sequencer(LogOriginTracker origins, LogSigner signer, int shards) {
        this.origins = origins;
        this.signer = signer;
        this.shards = shards;
    }

    /** The state of the queue and the lease after a step. */
    enum Step {
        /** Nothing to do, or another sequencer leads. */
        IDLE,
        /** This sequencer has the lease, so others rely on its next step. */
        LEADING,
        /** More entries wait. */
        BEHIND
    }

    /** The queue time of the oldest entry that this sequencer has seen but not logged. */
    Optional<Instant> oldestQueued() {
        return Optional.ofNullable(oldestQueued);
    }

    /**
     * Logs one batch.
     *
     * @param connection without a transaction
     */
    Step step(Connection connection) throws SQLException {
        LogHead head = LogHeadRows.find(connection);
        if (!origins.acceptHead(connection, head)) {
            return Step.BEHIND;
        }
        boolean leads = id.equals(head.leader());
        List<QueuedEntries> queued =
                leads || head.leader() == null
                        ? LogQueueRows.oldest(connection, MAX_ROWS)
                        : List.of();
        oldestQueued = queued.isEmpty() ? null : queued.getFirst().queuedAt();
        if (queued.isEmpty() && !needsSignature(head.signed())) {
            return leads ? Step.LEADING : Step.IDLE;
        }
        if (!leads && !LogHeadRows.takeLease(connection, id)) {
            return Step.IDLE;
        }
        List<QueuedEntries> batch = batchOf(queued);
        boolean isLogged = log(connection, head, batch);
        return isLogged && (batch.size() < queued.size() || batch.size() == MAX_ROWS)
                ? Step.BEHIND
                : Step.LEADING;
    }

    /**
     * Appends and signs a batch; returns false, leaving it queued, if another sequencer came first.
     */
    boolean log(Connection connection, LogHead head, List<QueuedEntries> batch)
            throws SQLException {
        MerkleTree tree = head.tree();
        String origin = origins.resolveOrigin(connection, head);
        List<LogEntry> entries =
                batch.stream()
                        .flatMap(row -> row.entries().stream())
                        .collect(Collectors.toCollection(ArrayList::new));
        if (!hasFormat && !entries.isEmpty()) {
            hasFormat = LogEntryRows.position(connection, LogEntry.FORMAT_2).isPresent();
            if (!hasFormat) {
                // Append the format marker last: an older release may have queued this batch.
                entries.add(LogEntry.FORMAT_2);
            }
        }
        Optional<List<LogEntry>> unsigned = EntryPlacement.place(connection, tree.size(), entries);
        if (unsigned.isEmpty()) {
            return false;
        }
        extend(connection, tree, unsigned.get());
        Checkpoint checkpoint = Checkpoint.of(origin, tree);
        if (!LogHeadRows.advance(connection, head.signed(), tree, signer.sign(checkpoint), id)) {
            return false;
        }
        origins.recordPublished(checkpoint);
        hasSeenOwnKey = true;
        // Dequeue last, so that the entries are found again after a crash.
        for (List<QueuedEntries> ofShard :
                batch.stream()
                        .collect(Collectors.groupingBy(row -> row.lane() % shards))
                        .values()) {
            LogQueueRows.delete(connection, ofShard);
        }
        oldestQueued = null;
        return true;
    }

    /**
     * True for a new log, and once after a key rotation. Only once, because instances with the old
     * key may still be running.
     */
    private boolean needsSignature(@Nullable SignedCheckpoint signed) {
        if (signed == null) {
            return true;
        }
        hasSeenOwnKey =
                hasSeenOwnKey
                        || signed.note()
                                .signatureBy(signer.checkpointKey(signed.origin()))
                                .isPresent();
        return !hasSeenOwnKey;
    }

    private static List<QueuedEntries> batchOf(List<QueuedEntries> queued) {
        int rows = 0;
        for (int entries = 0; rows < queued.size() && entries < MAX_ENTRIES; rows++) {
            entries += queued.get(rows).entries().size();
        }
        return queued.subList(0, rows);
    }

    /** Appends entries to the tree, and stores the hashes of tiles that they complete. */
    private static void extend(Connection connection, MerkleTree tree, List<LogEntry> entries)
            throws SQLException {
        List<LogNodeRows.Node> nodes = new ArrayList<>();
        for (LogEntry entry : entries) {
            long position = tree.size();
            tree.append(
                    entry.leafHash(),
                    (hash, height) -> {
                        if (height % Tile.HEIGHT == 0) {
                            nodes.add(
                                    new LogNodeRows.Node(
                                            height / Tile.HEIGHT,
                                            position >> height,
                                            HexFormat.of().formatHex(hash)));
                        }
                    });
        }
        if (!nodes.isEmpty()) {
            LogNodeRows.add(connection, nodes);
        }
    }
}
