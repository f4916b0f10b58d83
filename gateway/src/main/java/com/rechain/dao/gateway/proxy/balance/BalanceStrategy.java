package com.rechain.dao.gateway.proxy.balance;

/** The balancing strategies that can be configured. */
public enum BalanceStrategy {
    ROUND_ROBIN {
        @Override
        public Balancer balancer() {
            return new RoundRobin();
        }
    },
    LEAST_REQUESTS {
        @Override
        public Balancer balancer() {
            return new LeastRequests();
        }
    },
    POWER_OF_TWO {
        @Override
        public Balancer balancer() {
            return new PowerOfTwo();
        }
    };

    /** Creates a balancer with its own state. */
    public abstract Balancer balancer();
}
