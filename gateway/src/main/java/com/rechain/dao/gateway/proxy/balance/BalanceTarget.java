package com.rechain.dao.gateway.proxy.balance;

/** An instance of a service as a {@link Balancer} sees it: only its load. */
public interface BalanceTarget {
    /** The number of requests in flight. */
    int inFlight();

    /** The share of a full load that it should get: above 0, and 1 unless it warms up. */
    double share();
}
