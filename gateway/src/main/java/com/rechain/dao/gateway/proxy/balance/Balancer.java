package com.rechain.dao.gateway.proxy.balance;

import java.util.List;

/** Chooses which instance of a service gets the next request. Thread-safe. */
public interface Balancer {
    /** Chooses one of {@code eligible}, which must not be empty. */
    <T extends BalanceTarget> T choose(List<T> eligible);
}
