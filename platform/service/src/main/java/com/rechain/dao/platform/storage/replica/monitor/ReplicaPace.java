package com.rechain.dao.platform.storage.replica.monitor;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Slows bulk writes down to the speed of the replica. If it fell too far behind, all reads would
 * move to the primary, whose connections those writes are using.
 */
@ApplicationScoped
public class ReplicaPace {
    /** The maximum wait. A replica that lags more has stopped, and is not waited for. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(8);

    private final HeartbeatMonitor monitor;
    private final ReplicaConfig config;

    ReplicaPace(HeartbeatMonitor monitor, ReplicaConfig config) {
        this.monitor = monitor;
        this.config = config;
    }

    /** Waits until the replica has applied the latest heartbeat, for eight seconds at most. */
    public void awaitReplica() {
        long end = System.nanoTime() + MAX_WAIT.toNanos();
        while (isCatchingUp()
                && System.nanoTime() < end
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(config.checkEvery().toNanos() / 2);
        }
    }

    private boolean isCatchingUp() {
        ReplicaState state = monitor.state();
        return state.reachable()
                && state.lagMicros() > 0
                && state.lagMicros() < MAX_WAIT.toNanos() / 1_000;
    }
}
