package com.rechain.dao.gateway.proxy.balance;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Chooses the target with the fewest requests in flight; ties are broken round-robin. */
public final class LeastRequests implements Balancer {
    private final AtomicInteger next = new AtomicInteger();

    @Override
    public <T extends BalanceTarget> T choose(List<T> eligible) {
        int count = eligible.size();
        int start = Math.floorMod(next.getAndIncrement(), count);
        T least = eligible.get(start);
        for (int i = 1; i < count; i++) {
            T other = eligible.get((start + i) % count);
            if (load(other) < load(least)) {
                least = other;
            }
        }
        return least;
    }

    /** The load with one more request; a target that warms up counts as more loaded. */
    static double load(BalanceTarget target) {
        return (target.inFlight() + 1) / target.share();
    }
}
