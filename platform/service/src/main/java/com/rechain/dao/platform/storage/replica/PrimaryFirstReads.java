package com.rechain.dao.platform.storage.replica;

import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Reads from the primary. While it is unavailable, reads from the replica, if that is fresh enough.
 */
@ApplicationScoped
public class PrimaryFirstReads {
    // An outage of the primary costs one timeout per pause, not one per read.
    private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Primary primary;
    private final ReplicaReads replica;
    private final Freshness freshness;
    private final PrimaryTime time;
    private final AtomicLong nextTryNanos = new AtomicLong(System.nanoTime());

    PrimaryFirstReads(
            Primary primary, ReplicaReads replica, Freshness freshness, PrimaryTime time) {
        this.time = time;
        this.primary = primary;
        this.replica = replica;
        this.freshness = freshness;
    }

    /** Runs {@code query} on data that is fresh enough for the current request. */
    public <T> T read(SqlFunction<Connection, T> query) {
        return read(
                        freshness::required,
                        connection -> new Versioned<>(0, query.apply(connection)),
                        query)
                .value();
    }

    /**
     * Runs {@code query} on a database that includes all commits up to {@code required}.
     *
     * @return the result, with the instant up to which it is known to be fresh
     */
    public <T> Versioned<T> read(long required, SqlFunction<Connection, T> query) {
        return read(
                () -> required,
                connection ->
                        new Versioned<>(time.earliestAfter(required), query.apply(connection)),
                query);
    }

    /**
     * @param required only needed for the replica; finding it out may take a call to Redis
     */
    private <T> Versioned<T> read(
            LongSupplier required,
            SqlFunction<Connection, Versioned<T>> onPrimary,
            SqlFunction<Connection, T> onReplica) {
        if (System.nanoTime() - nextTryNanos.get() >= 0) {
            try {
                return primary.call(onPrimary);
            } catch (IllegalStateException e) {
                if (!Unavailability.isCauseOf(e)) {
                    throw e;
                }
                nextTryNanos.set(System.nanoTime() + PAUSE_NANOS);
            }
        }
        return replica.read(required.getAsLong(), onReplica);
    }
}
