package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes for the holder of a lease. Each transaction renews it, or fails if it is lost. Rows wait
 * for the next transaction until they fill a chunk, so a small electorate is frozen in one.
 */
final class LeasedWrites {
    private final Lease lease;
    private final Primary primary;
    private final ElectorateConfig config;
    private final Clock clock;
    private final List<Waiting<?>> waiting = new ArrayList<>();
    private long renewedAt = System.nanoTime();

    /** Writes a part of a list that begins at index {@code from}. */
    interface Writing<T> {
        void write(Connection connection, int from, List<T> chunk) throws SQLException;
    }

    private record Waiting<T>(Writing<T> writing, int from, List<T> chunk) {
        void write(Connection connection) throws SQLException {
            writing.write(connection, from, chunk);
        }
    }

    LeasedWrites(Lease lease, Primary primary, ElectorateConfig config, Clock clock) {
        this.lease = lease;
        this.primary = primary;
        this.config = config;
        this.clock = clock;
    }

    <T> void inChunks(List<T> all, Writing<T> writing) {
        for (int from = 0; from < all.size(); from += config.chunkSize()) {
            waiting.add(
                    new Waiting<>(
                            writing,
                            from,
                            all.subList(from, Math.min(all.size(), from + config.chunkSize()))));
            if (waiting.stream().mapToInt(rows -> rows.chunk().size()).sum()
                    >= config.chunkSize()) {
                transact(_ -> 0);
            }
        }
    }

    /** Renews the lease if a fifth of it is used. */
    void keepLease() {
        if (System.nanoTime() - renewedAt > config.lease().toNanos() / 5) {
            transact(_ -> 0);
        }
    }

    /** Runs {@code work} after the rows that wait, in one transaction. */
    <T> T transact(SqlFunction<Connection, T> work) {
        renewedAt = System.nanoTime();
        return finish(
                connection -> {
                    LeaseRows.keep(connection, lease, clock.instant().plus(config.lease()));
                    return 1;
                },
                work);
    }

    /**
     * Like {@link #transact}, but {@code holdsLease} locks the row of the lease, or throws if it is
     * lost.
     */
    <T> T finish(SqlFunction<Connection, ?> holdsLease, SqlFunction<Connection, T> work) {
        T result =
                primary.transact(connection -> {
                    holdsLease.apply(connection);
                    for (Waiting<?> rows : waiting) {
                        rows.write(connection);
                    }
                    return work.apply(connection);
                });
        waiting.clear();
        return result;
    }
}
