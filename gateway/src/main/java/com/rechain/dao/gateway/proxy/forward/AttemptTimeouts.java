package com.rechain.dao.gateway.proxy.forward;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Fails attempts that take too long. One periodic timer checks all of them: almost no attempt times
 * out, and a timer for each would cost more than choosing an instance. Used on one event loop only.
 */
final class AttemptTimeouts {
    private static final long CHECK_EVERY_MILLIS = 10;
    private static final long NONE = -1;

    private final Vertx vertx;
    private final Set<ProxyAttempt> inFlight = Collections.newSetFromMap(new IdentityHashMap<>());
    private long timer = NONE;

    AttemptTimeouts(Vertx vertx) {
        this.vertx = vertx;
    }

    void stop() {
        vertx.cancelTimer(timer);
        timer = NONE;
    }

    void register(ProxyAttempt attempt) {
        inFlight.add(attempt);
        if (timer == NONE) {
            timer = vertx.setPeriodic(CHECK_EVERY_MILLIS, _ -> check(System.nanoTime()));
        }
    }

    void unregister(ProxyAttempt attempt) {
        inFlight.remove(attempt);
    }

    private void check(long now) {
        List<ProxyAttempt> late = new ArrayList<>(0);
        for (ProxyAttempt attempt : inFlight) {
            if (attempt.isLate(now)) {
                late.add(attempt);
            }
        }
        for (ProxyAttempt attempt : late) {
            // Checked again, because expiring an earlier attempt may have used the last retry.
            if (attempt.isLate(now)) {
                attempt.expire();
            }
        }
        if (inFlight.isEmpty()) {
            stop();
        }
    }
}
