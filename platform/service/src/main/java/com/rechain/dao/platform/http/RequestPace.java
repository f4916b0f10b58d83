package com.rechain.dao.platform.http;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * Lets bulk work wait while requests pile up in this instance. Its many threads would otherwise get
 * most of the processors.
 */
@Singleton
public class RequestPace {
    private static final long PAUSE_NANOS = Duration.ofMillis(25).toNanos();
    private static final int MAX_PAUSES = 8;

    private final IntSupplier running;
    private final int usual;

    @Inject
    RequestPace(GracefulShutdown requests) {
        this(requests::runningRequests, Math.max(2, Runtime.getRuntime().availableProcessors()));
    }

    /**
     * @param usual how many requests may run without making bulk work wait
     */
    RequestPace(IntSupplier running, int usual) {
        this.running = running;
        this.usual = usual;
    }

    /** Waits for 200 ms at most, so that the work goes on under any load. */
    public void yieldToRequests() {
        for (int i = 0; i < MAX_PAUSES && running.getAsInt() > usual; i++) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
