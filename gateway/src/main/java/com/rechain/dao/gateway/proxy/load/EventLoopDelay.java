package com.rechain.dao.gateway.proxy.load;

import com.rechain.dao.gateway.request.route.Priority;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long events wait for an event loop, and decides which requests to reject if that is
 * too long. As in CoDel (K. Nichols and V. Jacobson, "Controlling queue delay", 2012), the loop is
 * overloaded if even the shortest delay of an interval exceeds the target: a burst is processed
 * soon, a standing queue is not. Each overloaded interval rejects one more priority, and each good
 * one accepts one again. Votes are never rejected here. Without requests nothing is measured. Used
 * on one event loop only.
 */
public final class EventLoopDelay {
    private static final long PROBE_MILLIS = 10;
    private static final int PROBES = 10;

    private final Vertx vertx;
    private final long targetNanos;
    private long probeDueNanos;
    private long timer;
    private int probes;

    private int rejectedPriorities;
    private boolean measuring;
    private boolean hadRequests;

    public EventLoopDelay(Vertx vertx, long targetNanos) {
        this.vertx = vertx;
        this.targetNanos = targetNanos;
    }

    /** Starts or continues measuring; must be called in every interval to keep it going. */
    public void measure() {
        hadRequests = true;
        if (!measuring) {
            measuring = true;
            scheduleProbe(PROBE_MILLIS);
        }
    }

    private void scheduleProbe(long millis) {
        probeDueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        // A periodic timer would make up for missed runs, which would hide the delay.
        timer = vertx.setTimer(millis, _ -> probe());
    }

    public void stop() {
        vertx.cancelTimer(timer);
    }

    public boolean rejects(Priority priority) {
        return priority.compareTo(Priority.VOTE) < 0 && priority.ordinal() < rejectedPriorities;
    }

    private void probe() {
        long pause = recordDelay(Math.max(0, System.nanoTime() - probeDueNanos));
        if (probes == 0) {
            measuring = hadRequests || rejectedPriorities > 0;
            hadRequests = false;
        }
        if (measuring) {
            scheduleProbe(pause);
        }
    }

    /**
     * Records that a timer ran {@code nanos} late. Returns the milliseconds until the next probe;
     * after a punctual probe, the rest of the interval is skipped.
     */
    long recordDelay(long nanos) {
        boolean isLate = nanos > targetNanos;
        int remaining = PROBES - ++probes;
        if (isLate && remaining > 0) {
            return PROBE_MILLIS;
        }
        rejectedPriorities =
                Math.clamp(
                        isLate ? rejectedPriorities + 1 : rejectedPriorities - 1,
                        0,
                        Priority.VOTE.ordinal());
        probes = 0;
        return (remaining + 1) * PROBE_MILLIS;
    }
}
