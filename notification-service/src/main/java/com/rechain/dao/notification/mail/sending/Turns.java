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
final class Turns {
    private final Semaphore free;
    private final Duration patience;

    Turns(int atOnce, Duration patience) {
        this.free = new Semaphore(atOnce, true);
        this.patience = patience;
    }

    <T> T take(Supplier<T> work) {
        boolean hasTurn = awaitTurn();
        try {
            return work.get();
        } finally {
            if (hasTurn) {
                free.release();
            }
        }
    }

    private boolean awaitTurn() {
        try {
            return free.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
