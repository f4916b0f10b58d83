package com.rechain.dao.voting.log;

import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleProofs;
import com.rechain.dao.tally.log.Subtrees;
import com.rechain.dao.tally.log.Tile;
import com.rechain.dao.tally.log.TiledTree;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.voting.log.store.LogEntryRows;
import com.rechain.dao.voting.log.store.LogHead;
import com.rechain.dao.voting.log.store.LogHeadRows;
import com.rechain.dao.voting.log.store.LogKeyRows;
import com.rechain.dao.voting.log.store.LogNodeRows;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the public log, a Merkle tree of all ballots and results: its current state from the
 * primary, and its tiles (blocks of hashes) from the replica if that has them.
 */
@ApplicationScoped
public class LogReads {
    private final PrimaryFirstReads primaryFirst;
    private final ReplicaReads replica;
    private volatile @Nullable Instant logCreatedAt;

    LogReads(PrimaryFirstReads primaryFirst, ReplicaReads replica) {
        this.primaryFirst = primaryFirst;
        this.replica = replica;
    }

    public LogHead head() {
        return primaryFirst.read(LogHeadRows::find);
    }

    public List<LogKeyRows.PublishedKey> keys() {
        return primaryFirst.read(LogKeyRows::all);
    }

    /** Whether the public log already existed at this time. */
    public boolean existedAt(Instant time) {
        Instant known = logCreatedAt;
        if (known == null) {
            known = keys().stream().map(LogKeyRows.PublishedKey::since).findFirst().orElse(null);
            logCreatedAt = known;
        }
        return known != null && !time.isBefore(known);
    }

    /** The tree of the first {@code size} entries, which a checkpoint must cover. */
    public Subtrees tree(long size) {
        return new TiledTree(
                size,
                tile ->
                        parts(tile)
                                .orElseThrow(() ->
                                        new IllegalStateException(
                                                "The log lacks its tile " + tile.path())));
    }

    /** The proof for an entry; empty until a checkpoint covers it. */
    Optional<InclusionProof> proof(LogEntry entry) {
        return head().newest()
                .flatMap(signed ->
                        primaryFirst
                                .read(connection -> LogEntryRows.position(connection, entry))
                                .filter(position -> position < signed.size())
                                .map(position -> proof(position, signed)));
    }

    /** A tile as it is published; empty if the log is shorter. */
    Optional<byte[]> tile(Tile tile) {
        return parts(tile)
                .map(parts -> {
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    for (byte[] part : parts) {
                        if (tile.level() == Tile.ENTRIES) {
                            bytes.writeBytes(new byte[] {0, LogEntry.LENGTH});
                        }
                        bytes.writeBytes(part);
                    }
                    return bytes.toByteArray();
                });
    }

    private InclusionProof proof(long position, SignedCheckpoint signed) {
        List<byte[]> path = MerkleProofs.inclusion(tree(signed.size()), position, signed.size());
        return new InclusionProof(
                position,
                path.stream().map(Base64.getEncoder()::encodeToString).toList(),
                signed.note());
    }

    /** Rows never change, so any database that has the complete tile can serve it. */
    private Optional<List<byte[]>> parts(Tile tile) {
        SqlFunction<Connection, Optional<List<byte[]>>> query =
                connection ->
                        Optional.of(parts(connection, tile))
                                .filter(parts -> parts.size() == tile.width());
        return replica.read(0, query).value().or(() -> primaryFirst.read(query));
    }

    private static List<byte[]> parts(Connection connection, Tile tile) throws SQLException {
        if (tile.level() > 0) {
            return LogNodeRows.hashesOf(connection, tile);
        }
        return LogEntryRows.range(connection, tile.first(), tile.first() + tile.width()).stream()
                .map(entry -> tile.level() == Tile.ENTRIES ? entry.bytes() : entry.leafHash())
                .toList();
    }
}
