package com.rechain.dao.notification.mail.sending;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many threads compose mails at once, so that a batch leaves CPU time for requests. A
 * thread that waits too long runs without a permit, because the running threads may be blocked on
 * another service.
 */
final class ComposeConcurrencyLimit {
    private final Semaphore permits;
    private final Duration maxWait;

    ComposeConcurrencyLimit(int maxConcurrent, Duration maxWait) {
        this.permits = new Semaphore(maxConcurrent, true);
        this.maxWait = maxWait;
    }

    <T> T runLimited(Supplier<T> work) {
        boolean hasPermit = tryAcquirePermit();
        try {
            return work.get();
        } finally {
            if (hasPermit) {
                permits.release();
            }
        }
    }

    private boolean tryAcquirePermit() {
        try {
            return permits.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
