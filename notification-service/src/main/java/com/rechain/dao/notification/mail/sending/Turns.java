package com.rechain.dao.notification.mail.sending;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets only a few threads compute at a time, so that requests do not share the processors with a
 * whole batch of mails. A thread that has waited too long goes ahead: those before it may be
 * waiting for another service.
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
