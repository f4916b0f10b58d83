package com.rechain.dao.media.upkeep.unused;

import com.rechain.dao.media.storage.content.ContentDeletionQueue;
import com.rechain.dao.media.storage.store.StoreException;
import com.rechain.dao.media.upload.PartialUploads;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.IntSupplier;
import org.jboss.logging.Logger;

/** Periodically removes unused files, abandoned uploads and discarded content, on all instances. */
@ApplicationScoped
public class CleaningScheduler {
    private static final Logger LOG = Logger.getLogger(CleaningScheduler.class);

    private final DueWork work;
    private final UnusedFiles unused;
    private final PartialUploads uploads;
    private final ContentDeletionQueue discarded;

    CleaningScheduler(
            UnusedFiles unused,
            PartialUploads uploads,
            ContentDeletionQueue discarded,
            DueWork work) {
        this.work = work;
        this.unused = unused;
        this.uploads = uploads;
        this.discarded = discarded;
    }

    @Scheduled(
            every = "${dao.media.unused.every:1m}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        repeat("find unused files", unused::check);
        repeat("remove uploads that were given up", uploads::removeOld);
        repeat("delete content that is not needed", discarded::deleteDue);
    }

    /** Repeats a task until it has no work left. Logs a failure, so that the others run. */
    private void repeat(String task, IntSupplier step) {
        try {
            work.drain(() -> step.getAsInt() > 0);
        } catch (StoreException e) {
            LOG.warnf("Failed to %s; will retry: %s", task, e);
        } catch (RuntimeException e) {
            RetryLog.failedTo(task, LOG, e);
        }
    }
}
