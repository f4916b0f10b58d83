package com.rechain.dao.gateway.proxy.balance;

/** The balancing strategies that can be configured. */
public enum BalanceStrategy {
    ROUND_ROBIN,
    LEAST_REQUESTS,
    POWER_OF_TWO;

    /** Creates a balancer with its own state. */
    public Balancer balancer() {
        return switch (this) {
            case ROUND_ROBIN -> new RoundRobin();
            case LEAST_REQUESTS -> new LeastRequests();
            case POWER_OF_TWO -> new PowerOfTwoChoices();
        };
    }
}
