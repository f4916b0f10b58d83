package com.rechain.dao.gateway.proxy.balance;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses the less loaded of two random targets. That balances almost as well as comparing all, and
 * several gateways do not choose the same target at once (Mitzenmacher, "The Power of Two Choices",
 * 2001).
 */
public final class PowerOfTwoChoices implements Balancer {
    @Override
    public <T extends BalanceTarget> T choose(List<T> eligible) {
        int count = eligible.size();
        if (count == 1) {
            return eligible.getFirst();
        }
        int first = ThreadLocalRandom.current().nextInt(count);
        int second = ThreadLocalRandom.current().nextInt(count - 1);
        T one = eligible.get(first);
        T other = eligible.get(second < first ? second : second + 1);
        return LeastRequests.load(one) <= LeastRequests.load(other) ? one : other;
    }
}
