package com.rechain.dao.platform.runtime.failure;

import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.Trigger;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/**
 * Logs the failures of scheduled tasks instead of Quarkus, which would log outages as errors too.
 * The {@code identity} of a task completes "Failed to …".
 */
@Singleton
class ScheduledTaskLog {
    private static final Logger LOG = Logger.getLogger(ScheduledTaskLog.class);

    void log(@Observes FailedExecution failed) {
        Trigger trigger = failed.getExecution().getTrigger();
        // Without an identity, the id ends with the name of the method.
        String task = trigger.getId().replaceFirst("^\\d+_.*\\.", "run ");
        Throwable failure = failed.getException();
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
        RetryLog.failedTo(task, LOG, cause == null ? failure : cause);
    }
}
