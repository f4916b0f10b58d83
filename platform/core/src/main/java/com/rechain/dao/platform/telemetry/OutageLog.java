package com.rechain.dao.platform.telemetry;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the failures of a task that is retried. The server that it needs may only be starting, so
 * the first failure is logged as INFO. If the task still fails after {@link #START_TIME}, a warning
 * is logged every minute. Safe for use by many threads.
 */
public final class OutageLog {
    /** How long a start of the whole platform may take on a slow machine. */
    public static final Duration START_TIME = Duration.ofMinutes(3);

    private static final Duration WARN_EVERY = Duration.ofMinutes(1);

    private final String task;
    private final BiConsumer<Level, String> log;
    private final LongSupplier clock;
    private boolean failing;
    private long firstFailureNanos;
    private long nextWarningNanos;

    /**
     * @param owner the class whose logger is used
     * @param task completes "Failed to …"
     */
    public OutageLog(Class<?> owner, String task) {
        this(owner, task, System::nanoTime);
    }

    /** With another clock, in nanoseconds. */
    public OutageLog(Class<?> owner, String task, LongSupplier clock) {
        this(writerTo(LoggerFactory.getLogger(owner)), task, clock);
    }

    OutageLog(BiConsumer<Level, String> log, String task, LongSupplier clock) {
        this.log = log;
        this.task = task;
        this.clock = clock;
    }

    public synchronized void failed(String cause) {
        long now = clock.getAsLong();
        if (!failing) {
            failing = true;
            firstFailureNanos = now;
            nextWarningNanos = now + START_TIME.toNanos();
            log.accept(Level.INFO, "Waiting to %s: %s".formatted(task, cause));
        } else if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + WARN_EVERY.toNanos();
            log.accept(Level.WARN, "Failed to %s; will retry: %s".formatted(task, cause));
        }
    }

    /** Ends the outage, if there is one. */
    public synchronized void succeeded() {
        if (failing) {
            failing = false;
            long seconds = Duration.ofNanos(clock.getAsLong() - firstFailureNanos).toSeconds();
            log.accept(Level.INFO, "Was able to %s after %d s".formatted(task, seconds));
        }
    }

    private static BiConsumer<Level, String> writerTo(Logger logger) {
        return (level, line) -> {
            if (level == Level.WARN) {
                logger.warn(line);
            } else {
                logger.info(line);
            }
        };
    }
}
