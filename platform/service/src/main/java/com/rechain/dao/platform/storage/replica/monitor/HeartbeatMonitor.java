package com.rechain.dao.platform.storage.replica.monitor;

import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.time.DatabaseClock;
import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.agroal.DataSource;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Measures how far the replica is behind. Every instance regularly writes the primary's time to a
 * row on the primary (a heartbeat) and reads that row on the replica: a replica that shows a
 * heartbeat has applied all commits before it.
 *
 * <p>If the primary is down, the lag is measured against its last heartbeat, so that reads can
 * continue. If the schema is sharded, every shard has at least one such row, and the shard that is
 * furthest behind counts.
 */
@ApplicationScoped
public class HeartbeatMonitor {
    private static final Logger LOG = Logger.getLogger(HeartbeatMonitor.class);
    private static final long OVERDUE_NANOS = Duration.ofMillis(1_500).toNanos();
    private static final long OVERDUE_AT_REST_NANOS =
            Duration.ofSeconds(InstanceActivity.QUIET_SECONDS + 2).toNanos();

    /** The pause between checks while the replica has the latest heartbeat. */
    private static final long RELAXED_NANOS = Duration.ofMillis(1_050).toNanos();

    private static final long MEASURE_EVERY_NANOS = Duration.ofMillis(3_500).toNanos();

    /** The first measurements of the primary's clock are slow and inexact, so several are made. */
    private static final int FIRST_MEASUREMENTS = 5;

    private static final String BEAT =
            "UPDATE /*vt+ MULTI_SHARD_AUTOCOMMIT=1 */ heartbeat"
                    + " SET beat_micros = TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))";
    private static final String READ = "SELECT MIN(beat_micros) FROM heartbeat";

    private final AgroalDataSource primary;
    private final AgroalDataSource replica;
    private final PrimaryTime time;
    private final ReplicaConfig config;
    private final InstanceActivity activity;
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(
                    2, Thread.ofPlatform().daemon().name("heartbeat-", 0).factory());

    private volatile long lastBeatMicros;
    private volatile long checkedAt = System.nanoTime();
    private volatile ReplicaState state = ReplicaState.UNKNOWN;
    private volatile boolean isPollingSlowly;
    private long measuredAt;
    private int measurements;

    private long quietBeats;

    HeartbeatMonitor(
            AgroalDataSource primary,
            @DataSource("replica") AgroalDataSource replica,
            DatabaseClock clock,
            PrimaryTime time,
            ReplicaConfig config,
            InstanceActivity activity,
            MeterRegistry metrics) {
        this.primary = primary;
        this.replica = replica;
        this.time = time;
        this.config = config;
        this.activity = activity;
        metrics.gauge("dao.replica.lag.seconds", this, monitor -> monitor.state.lagMicros() / 1e6);
        metrics.gauge(
                "dao.replica.reachable", this, monitor -> monitor.state().reachable() ? 1 : 0);
        metrics.gauge("dao.clock.offset.seconds", clock, own -> own.offsetMicros() / 1e6);
    }

    void start(@Observes StartupEvent event) {
        schedule(config.beatEvery(), this::beat);
        schedule(config.checkEvery(), this::check);
    }

    void stop(@Observes ShutdownEvent event) {
        timer.shutdownNow();
    }

    /**
     * The current state of the replica. If the last check is overdue, the replica counts as
     * unreachable.
     */
    public ReplicaState state() {
        ReplicaState known = state;
        boolean overdue =
                System.nanoTime() - checkedAt
                        > (isPollingSlowly ? OVERDUE_AT_REST_NANOS : OVERDUE_NANOS);
        return overdue ? known.unreachable() : known;
    }

    /**
     * Stops using the replica until the next successful check. Call it when a read on the replica
     * has failed.
     */
    public void reportFailure() {
        state = state.unreachable();
    }

    private void schedule(Duration pause, Runnable task) {
        timer.scheduleWithFixedDelay(
                () -> runAndLogFailure(task), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** An exception that leaves a task would end its schedule. */
    private static void runAndLogFailure(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.warn("Failed to check the databases; will retry", e);
        }
    }

    private void beat() {
        if (!activity.isQuiet()) {
            if (isPollingSlowly) {
                readReplica();
            }
            writeBeat();
            isPollingSlowly = false;
            return;
        }
        isPollingSlowly = true;
        if (quietBeats++ % InstanceActivity.QUIET_SECONDS == 0) {
            // Read first, so that the replica has had time to apply the previous heartbeat.
            readReplica();
            writeBeat();
        }
    }

    private void writeBeat() {
        try (Connection connection = primary.getConnection();
                PreparedStatement beat = connection.prepareStatement(BEAT)) {
            measureClockIfDue(connection);
            long before = time.earliest();
            beat.executeUpdate();
            lastBeatMicros = before;
        } catch (SQLException e) {
            // The next primary may have another clock.
            measurements = 0;
            LOG.debugf(
                    "Failed to write a heartbeat to the primary; will retry: %s", e.getMessage());
        }
    }

    private void measureClockIfDue(Connection connection) throws SQLException {
        if (measurements < FIRST_MEASUREMENTS
                || System.nanoTime() - measuredAt > MEASURE_EVERY_NANOS) {
            time.measure(connection);
            measuredAt = System.nanoTime();
            measurements++;
        }
    }

    private void check() {
        boolean isCaughtUp = state.reachable() && state.beatMicros() >= lastBeatMicros;
        if (!isPollingSlowly && (!isCaughtUp || System.nanoTime() - checkedAt >= RELAXED_NANOS)) {
            readReplica();
        }
    }

    private void readReplica() {
        try (Connection connection = replica.getConnection()) {
            long applied = Sql.of(READ).first(connection, row -> row.getLong(1)).orElse(0L);
            state = new ReplicaState(true, applied, Math.max(0, lastBeatMicros - applied));
            checkedAt = System.nanoTime();
        } catch (SQLException e) {
            LOG.debugf("The replica does not answer; reads go to the primary: %s", e.getMessage());
            reportFailure();
        }
    }
}
