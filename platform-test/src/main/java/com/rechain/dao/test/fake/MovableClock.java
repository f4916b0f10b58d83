package com.rechain.dao.test.fake;

import com.rechain.dao.platform.time.DatabaseClock;
import io.quarkus.test.junit.callback.QuarkusTestAfterEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestMethodContext;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Replaces the clock of a service under test. It runs like that clock until a test stops it. */
@Singleton
@Alternative
@Priority(1)
public class MovableClock extends Clock {
    private static final AtomicReference<@Nullable Instant> STOPPED_AT = new AtomicReference<>();

    private final Clock running;

    /** Lets the clock run again after each Quarkus test. */
    public static final class Restart implements QuarkusTestAfterEachCallback {
        @Override
        public void afterEach(QuarkusTestMethodContext context) {
            STOPPED_AT.set(null);
        }
    }

    /**
     * @param clock the clock of the service; an application without one uses the system's clock
     */
    MovableClock(Instance<DatabaseClock> clock) {
        running = clock.isResolvable() ? clock.get() : new DatabaseClock();
    }

    public void stopAt(Instant instant) {
        STOPPED_AT.set(instant);
    }

    public void run() {
        STOPPED_AT.set(null);
    }

    @Override
    public Instant instant() {
        Instant stopped = STOPPED_AT.get();
        return stopped == null ? running.instant() : stopped;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new IllegalArgumentException("This clock supports only UTC");
    }
}
