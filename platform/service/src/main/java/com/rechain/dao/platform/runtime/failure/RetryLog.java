package com.rechain.dao.platform.runtime.failure;

import com.rechain.dao.platform.telemetry.OutageLog;
import io.quarkus.runtime.LaunchMode;
import jakarta.ws.rs.WebApplicationException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jboss.logging.Logger;

/** Logs failures of background work that is tried again. */
public final class RetryLog {
    private static final long PROCESS_START_NANOS =
            System.nanoTime()
                    - Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()).toNanos();

    private RetryLog() {}

    /**
     * Logs at {@link #levelOfOutage} if a database or another service was unavailable, else an
     * error with its stack.
     *
     * @param task the failed task, as in "Failed to look for due mails"
     */
    public static void failedTo(String task, Logger log, Throwable failure) {
        if (isOutage(failure)) {
            log.logf(levelOfOutage(), "Failed to %s; will retry: %s", task, failure);
        } else {
            log.errorf(failure, "Failed to %s; will retry", task);
        }
    }

    /**
     * The level for an outage whose beginning is unknown. It is INFO shortly after the start of
     * this process, because other servers may be starting too, and WARN later. Tests always get
     * WARN.
     */
    public static Logger.Level levelOfOutage() {
        return LaunchMode.current() == LaunchMode.NORMAL
                ? levelOfOutageSince(PROCESS_START_NANOS)
                : Logger.Level.WARN;
    }

    /** WARN if an outage has lasted longer than a start takes, else INFO. */
    public static Logger.Level levelOfOutageSince(long beganNanos) {
        return System.nanoTime() - beganNanos < OutageLog.START_TIME.toNanos()
                ? Logger.Level.INFO
                : Logger.Level.WARN;
    }

    private static boolean isOutage(Throwable failure) {
        // Background work serves no request, so a WebApplicationException comes from another
        // service.
        return failure instanceof WebApplicationException
                || RemoteFailure.isCauseOf(failure)
                || Unavailability.isCauseOf(failure);
    }
}
