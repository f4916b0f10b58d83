package com.rechain.dao.platform.storage.replica;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.storage.replica.monitor.HeartbeatMonitor;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaConfig;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaState;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.agroal.DataSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Runs reads on the replica if it includes everything that the caller has written or seen,
 * otherwise on the primary. If the primary is down, the replica also serves old data to callers
 * that have written nothing recently. A read that needs newer data is then refused.
 */
@ApplicationScoped
public class ReplicaReads {
    /** Requires a read from the primary, because no replica is this fresh. */
    public static final long NEWEST = Long.MAX_VALUE;

    private final AgroalDataSource primary;
    private final AgroalDataSource replica;
    private final HeartbeatMonitor monitor;
    private final Freshness freshness;
    private final MeterRegistry metrics;
    private final long maxLagMicros;
    private final PrimaryTime time;

    ReplicaReads(
            AgroalDataSource primary,
            @DataSource("replica") AgroalDataSource replica,
            HeartbeatMonitor monitor,
            Freshness freshness,
            ReplicaConfig config,
            MeterRegistry metrics,
            PrimaryTime time) {
        this.time = time;
        this.primary = primary;
        this.replica = replica;
        this.monitor = monitor;
        this.freshness = freshness;
        this.metrics = metrics;
        maxLagMicros = config.maxLag().toNanos() / 1_000;
    }

    /** Runs {@code query} on data that is fresh enough for the current request. */
    public <T> T read(SqlFunction<Connection, T> query) {
        return read(freshness.required(), query).value();
    }

    /**
     * Runs {@code query} on a database that includes all commits up to {@code required}.
     *
     * @return the result, with the instant up to which it is known to be fresh
     * @throws ProblemException {@code unavailable} if no database that is fresh enough can be
     *     reached
     */
    public <T> Versioned<T> read(long required, SqlFunction<Connection, T> query) {
        MemoryFirst.leaveEventLoop();
        ReplicaState state = monitor.state();
        if (state.serves(required, maxLagMicros) && !freshness.isUncertain()) {
            try {
                return onReplica(state, query);
            } catch (SQLException e) {
                rethrowUnlessUnavailable(e);
                monitor.reportFailure();
            }
        }
        try {
            return onPrimary(required, query);
        } catch (SQLException e) {
            rethrowUnlessUnavailable(e);
            return withoutPrimary(required, query, e);
        }
    }

    private <T> Versioned<T> onReplica(ReplicaState state, SqlFunction<Connection, T> query)
            throws SQLException {
        try (Connection connection = replica.getConnection()) {
            T value = query.apply(connection);
            count("replica");
            return new Versioned<>(state.beatMicros(), value);
        }
    }

    private <T> Versioned<T> onPrimary(long required, SqlFunction<Connection, T> query)
            throws SQLException {
        long now = time.earliestAfter(required);
        try (Connection connection = primary.getConnection()) {

            T value = query.apply(connection);
            count("primary");
            return new Versioned<>(now, value);
        }
    }

    private <T> Versioned<T> withoutPrimary(
            long required, SqlFunction<Connection, T> query, SQLException cause) {
        ReplicaState state = monitor.state();
        if (state.beatMicros() > required) {
            try {
                return onReplica(state, query);
            } catch (SQLException e) {
                rethrowUnlessUnavailable(e);
                cause.addSuppressed(e);
            }
        }
        throw new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with(
                                "The latest data is not available at the moment. Try again in a second.")
                        .retryAfter(Duration.ofSeconds(1)),
                cause);
    }

    private void count(String database) {
        metrics.counter("dao.reads", "database", database).increment();
    }

    private static void rethrowUnlessUnavailable(SQLException e) {
        if (!Unavailability.isCauseOf(e)) {
            throw new IllegalStateException("Failed to read from the database", e);
        }
    }
}
