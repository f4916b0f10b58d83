package com.rechain.dao.gateway.proxy.balance;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Chooses targets in rotation; one in warm-up is skipped at random to match its share. */
public final class RoundRobin implements Balancer {
    private final AtomicInteger next = new AtomicInteger();

    @Override
    public <T extends BalanceTarget> T choose(List<T> eligible) {
        int count = eligible.size();
        T chosen = eligible.get(Math.floorMod(next.getAndIncrement(), count));
        for (int tries = 1; tries < count && skip(chosen); tries++) {
            chosen = eligible.get(Math.floorMod(next.getAndIncrement(), count));
        }
        return chosen;
    }

    private static boolean skip(BalanceTarget target) {
        double share = target.share();
        return share < 1 && ThreadLocalRandom.current().nextDouble() >= share;
    }
}
