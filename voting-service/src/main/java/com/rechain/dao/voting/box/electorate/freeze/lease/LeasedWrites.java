package com.rechain.dao.voting.box.electorate.freeze.lease;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the writes of a lease holder. Each transaction renews the lease, or fails if it is lost.
 * Rows are buffered until they fill a chunk, so a small electorate needs only one transaction.
 */
public final class LeasedWrites {
    private final FreezeLease lease;
    private final Primary primary;
    private final Duration term;
    private final int chunkSize;
    private final Clock clock;
    private final List<BufferedChunk<?>> buffered = new ArrayList<>();
    private long renewedAt = System.nanoTime();

    /** Writes a part of a list. */
    public interface ChunkWriter<T> {
        void write(Connection connection, List<T> chunk) throws SQLException;
    }

    private record BufferedChunk<T>(ChunkWriter<T> writing, List<T> chunk) {
        void write(Connection connection) throws SQLException {
            writing.write(connection, chunk);
        }
    }

    public LeasedWrites(
            FreezeLease lease, Primary primary, Duration term, int chunkSize, Clock clock) {
        this.lease = lease;
        this.primary = primary;
        this.term = term;
        this.chunkSize = chunkSize;
        this.clock = clock;
    }

    public <T> void writeInChunks(List<T> items, ChunkWriter<T> writing) {
        for (int from = 0; from < items.size(); from += chunkSize) {
            buffered.add(
                    new BufferedChunk<>(
                            writing,
                            items.subList(from, Math.min(items.size(), from + chunkSize))));
            if (buffered.stream().mapToInt(rows -> rows.chunk().size()).sum() >= chunkSize) {
                transact(_ -> 0);
            }
        }
    }

    /** Renews the lease if a fifth of its term has passed. */
    public void keepLease() {
        if (System.nanoTime() - renewedAt > term.toNanos() / 5) {
            transact(_ -> 0);
        }
    }

    /** Writes the buffered rows and runs {@code work}, in one transaction. */
    public <T> T transact(SqlFunction<Connection, T> work) {
        renewedAt = System.nanoTime();
        return finish(
                connection -> {
                    LeaseRows.renew(connection, lease, clock.instant().plus(term));
                    return 1;
                },
                work);
    }

    /**
     * Like {@link #transact}, but runs {@code holdsLease} instead of renewing the lease. That step
     * must lock the lease's row, or throw if the lease is lost.
     */
    public <T> T finish(SqlFunction<Connection, ?> holdsLease, SqlFunction<Connection, T> work) {
        T result =
                primary.transact(connection -> {
                    holdsLease.apply(connection);
                    for (BufferedChunk<?> rows : buffered) {
                        rows.write(connection);
                    }
                    return work.apply(connection);
                });
        buffered.clear();
        return result;
    }
}
