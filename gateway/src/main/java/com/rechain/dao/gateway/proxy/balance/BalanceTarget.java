package com.rechain.dao.gateway.proxy.balance;

/** An instance of a service as a {@link Balancer} sees it: only its load. */
public interface BalanceTarget {
    int inFlight();

    /** The fraction of a full load that the instance should get: 1, or less in warm-up. */
    double share();
}
