package com.rechain.dao.gateway.runtime.server;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the requests in flight, so that a shutdown can wait for them. Thread-safe. */
public final class ShutdownDrain {
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile boolean begun;

    /** From now on every response closes its connection, so that callers go to another gateway. */
    public void begin() {
        begun = true;
    }

    public boolean hasBegun() {
        return begun;
    }

    /** Requests in flight. Streams are not counted: they end when the gateway stops. */
    public int inFlight() {
        return inFlight.get();
    }

    void recordRequestStart() {
        inFlight.incrementAndGet();
    }

    void recordRequestEnd() {
        inFlight.decrementAndGet();
    }
}
