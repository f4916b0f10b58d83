package com.rechain.dao.platform.runtime.failure;

import jakarta.ws.rs.WebApplicationException;
import org.jboss.logging.Logger;

/** Logs failures of background work that is tried again. */
public final class RetryLog {
    private RetryLog() {}

    /**
     * Logs a warning if a database or another service was unavailable, else an error with its
     * stack.
     *
     * @param task the failed task, as in "Failed to look for due mails"
     */
    public static void failedTo(String task, Logger log, Throwable failure) {
        if (isOutage(failure)) {
            log.warnf("Failed to %s; will retry: %s", task, failure);
        } else {
            log.errorf(failure, "Failed to %s; will retry", task);
        }
    }

    private static boolean isOutage(Throwable failure) {
        // Background work serves no request, so a WebApplicationException comes from another
        // service.
        return failure instanceof WebApplicationException
                || RemoteFailure.isCauseOf(failure)
                || Unavailability.isCauseOf(failure);
    }
}
