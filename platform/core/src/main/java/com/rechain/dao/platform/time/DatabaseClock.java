package com.rechain.dao.platform.time;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/**
 * The system clock, corrected by its offset to the clock of the primary database. So instances
 * whose own clocks differ agree on when voting opens and closes. It has a resolution of
 * microseconds, because a {@code DATETIME(6)} can hold no more.
 */
public class DatabaseClock extends Clock {
    private volatile long offsetMicros;

    /**
     * Corrects the clock by a measured offset: the primary's time minus this machine's, in
     * microseconds, with an uncertainty of {@code error}. The clock changes only as far as the
     * measurement proves that it is wrong. So a slow answer does not make it jump.
     */
    public void adjust(long measuredMicros, long error) {
        offsetMicros = Math.clamp(offsetMicros, measuredMicros - error, measuredMicros + error);
    }

    /** The primary's time minus this machine's. */
    public long offsetMicros() {
        return offsetMicros;
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(offsetMicros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MICROS);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    /** Not supported, because the platform uses only UTC. */
    @Override
    public Clock withZone(ZoneId zone) {
        throw new IllegalArgumentException("This clock supports only UTC");
    }
}
