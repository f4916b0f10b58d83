package com.rechain.dao.gateway.runtime.server;

import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of open connections. Thread-safe. */
final class ConnectionLimit {
    private final int max;
    private final AtomicInteger open = new AtomicInteger();

    ConnectionLimit(int max) {
        this.max = max;
    }

    /** Counts a new connection; returns false if the limit is reached. */
    boolean tryOpen() {
        if (open.incrementAndGet() > max) {
            open.decrementAndGet();
            return false;
        }
        return true;
    }

    void release() {
        open.decrementAndGet();
    }

    int openCount() {
        return open.get();
    }
}
