package com.rechain.dao.platform.storage.clock;

import com.rechain.dao.platform.time.DatabaseClock;
import com.rechain.dao.platform.time.Micros;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/**
 * Estimates the time of the primary database, the reference for all commits, heartbeats and cache
 * versions. It is measured every few seconds and extrapolated in between, so reading it needs no
 * query.
 */
@ApplicationScoped
public class PrimaryTime {
    private static final String NOW =
            "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))";

    /** Until the first measurement, the primary's clock is taken to be this close to ours. */
    private static final long ASSUMED_ERROR_MICROS = 1_000_000;

    private static final long LONGEST_WAIT_MICROS = 10_000;

    private final DatabaseClock clock;
    private final ClockBounds bounds;

    public PrimaryTime(DatabaseClock clock) {
        this.clock = clock;
        long now = Micros.of(clock.instant());
        bounds =
                new ClockBounds(
                        System.nanoTime(), now - ASSUMED_ERROR_MICROS, now + ASSUMED_ERROR_MICROS);
    }

    /** A lower bound of the primary's time, in microseconds: the version for the next read. */
    public long earliest() {
        return bounds.earliest(System.nanoTime());
    }

    /** An upper bound of the primary's time, in microseconds: the version of a fresh commit. */
    public long latest() {
        return bounds.latest(System.nanoTime());
    }

    /**
     * Like {@link #earliest}, but waits up to 10 ms if that puts the result after {@code required}.
     * Otherwise a value that is loaded right after a change could not be cached.
     */
    public long earliestAfter(long required) {
        long aheadMicros = required - earliest();
        if (aheadMicros >= 0 && aheadMicros < LONGEST_WAIT_MICROS) {
            LockSupport.parkNanos((aheadMicros + 10) * 1_000);
        }
        return earliest();
    }

    /** Reads the primary's clock, and corrects the bounds and the service's clock by it. */
    public void measure(Connection primary) throws SQLException {
        try (PreparedStatement statement = primary.prepareStatement(NOW)) {
            // In this order, a delay between the two lines counts as error, not as an offset.
            long sentNanos = System.nanoTime();
            long localMicros = Micros.of(Instant.now());
            try (ResultSet row = statement.executeQuery()) {
                long receivedNanos = System.nanoTime();
                row.next();
                long errorMicros = (receivedNanos - sentNanos) / 2_000;
                bounds.add(sentNanos, row.getLong(1), receivedNanos);
                clock.adjust(row.getLong(1) - localMicros - errorMicros, errorMicros);
            }
        }
    }
}
