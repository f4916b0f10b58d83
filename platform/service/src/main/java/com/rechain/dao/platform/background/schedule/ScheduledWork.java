package com.rechain.dao.platform.background.schedule;

import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduler;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Starts the scheduler once the database is reachable and has its tables. Until then it is halted
 * ({@code quarkus.scheduler.start-mode}), because it would start before the migration and every
 * task would fail. While the instance is unused ({@linkplain InstanceActivity quiet}), the
 * scheduler is paused most of the time.
 */
@ApplicationScoped
public class ScheduledWork {
    private static final Logger LOG = Logger.getLogger(ScheduledWork.class);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int TICKS_A_SECOND = 5;

    // Every schema has this table, and the heartbeat monitor runs the same query.
    private static final String READ = "SELECT MIN(beat_micros) FROM heartbeat";

    private final Scheduler scheduler;
    private final Primary primary;
    private final InstanceActivity activity;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("scheduled-work").factory());

    private volatile boolean begun;
    private boolean paused;
    private long ticks;

    ScheduledWork(Scheduler scheduler, Primary primary, InstanceActivity activity) {
        this.activity = activity;
        this.scheduler = scheduler;
        this.primary = primary;
    }

    /** Runs last, after the migration and after everything that scheduled work may need. */
    void start(@Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent event) {
        timer.scheduleWithFixedDelay(this::tick, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent event) {
        timer.shutdownNow();
    }

    private void tick() {
        if (!begun) {
            beginIfPossible();
            return;
        }
        // While quiet, resume for just over a second per period; the scheduler checks every second.
        boolean shouldPause =
                activity.isQuiet()
                        && ticks++ % (InstanceActivity.QUIET_SECONDS * TICKS_A_SECOND)
                                > TICKS_A_SECOND;
        if (shouldPause && !paused) {
            scheduler.pause();
        } else if (paused && !shouldPause) {
            scheduler.resume();
        }
        paused = shouldPause;
    }

    void beginIfPossible() {
        if (hasTables()) {
            begun = true;
            scheduler.resume();
        }
    }

    private boolean hasTables() {
        try {
            return Sql.of(READ).exists(primary);
        } catch (RuntimeException e) {
            LOG.debugf("Scheduled work waits for the tables: %s", e.getMessage());
            return false;
        }
    }
}
