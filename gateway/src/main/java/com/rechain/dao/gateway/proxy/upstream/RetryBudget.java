package com.rechain.dao.gateway.proxy.upstream;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits retries to a small share of all requests, so that they do not double the load on a failing
 * service. Every request earns a fraction of a retry, and every retry spends one. Thread-safe.
 */
public final class RetryBudget {
    private static final long UNITS_PER_RETRY = 1_000;

    private final long earnedPerRequest;
    private final long max;
    private final AtomicLong balance;

    /**
     * @param ratio the fraction of a retry that each request earns
     * @param reserve the initial and maximum number of retries in the budget
     */
    public RetryBudget(double ratio, int reserve) {
        this.earnedPerRequest = Math.round(ratio * UNITS_PER_RETRY);
        this.max = reserve * UNITS_PER_RETRY;
        this.balance = new AtomicLong(max);
    }

    /** Records a request. */
    public void earn() {
        // Reads first: the budget is usually full, and a read causes no contention.
        if (balance.get() < max) {
            balance.updateAndGet(current -> Math.min(max, current + earnedPerRequest));
        }
    }

    boolean isSpent() {
        return balance.get() < UNITS_PER_RETRY;
    }

    /** Spends one retry; returns false if none is left. */
    public boolean trySpend() {
        return balance.getAndUpdate(
                        current -> current >= UNITS_PER_RETRY ? current - UNITS_PER_RETRY : current)
                >= UNITS_PER_RETRY;
    }
}
