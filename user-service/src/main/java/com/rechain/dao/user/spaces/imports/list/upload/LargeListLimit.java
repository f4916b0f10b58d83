package com.rechain.dao.user.spaces.imports.list.upload;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.file.ListFiles;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Allows one workbook or large text to be parsed at a time, since all its cells are in memory. */
public final class LargeListLimit {
    private static final Semaphore PERMIT = new Semaphore(1, true);
    private static final int SMALL_TEXT_BYTES = 200_000;

    private LargeListLimit() {}

    /**
     * Waits until {@code content} may be read. If this returns true, call {@link #release}
     * afterwards.
     *
     * @throws ProblemException {@code unavailable} if the wait is too long
     */
    public static boolean acquire(byte[] content, Duration maxWait) {
        if (content.length <= SMALL_TEXT_BYTES && !ListFiles.isArchive(content)) {
            return false;
        }
        try {
            if (PERMIT.tryAcquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with("Other large lists are being read. Send this one again shortly.")
                        .retryAfter(maxWait));
    }

    public static void release() {
        PERMIT.release();
    }
}
