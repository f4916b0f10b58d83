package com.rechain.dao.gateway.proxy.upstream;

import java.time.Duration;

/**
 * Stops requests to an instance if too many of them fail. It opens when the given ratio of the last
 * {@code window} results are failures. After a pause it is half-open: one request is let through,
 * and its result closes or opens it again. Thread-safe.
 */
final class CircuitBreaker {
    private enum State {
        CLOSED,
        OPEN,
        HALF_OPEN
    }

    private final int window;
    private final double failureRatio;
    private final long pauseNanos;
    private State state = State.CLOSED;
    private long failureBits;
    private int recorded;
    private long openedAt;
    private boolean probing;

    /**
     * @param window at most 64
     */
    CircuitBreaker(int window, double failureRatio, Duration pause) {
        if (window < 1 || window > Long.SIZE) {
            throw new IllegalArgumentException(
                    "The window must hold 1 to 64 results, not " + window);
        }
        this.window = window;
        this.failureRatio = failureRatio;
        this.pauseNanos = pause.toNanos();
    }

    /** Whether {@link #tryAcquire} would allow a request. */
    synchronized boolean allows(long now) {
        return switch (state) {
            case CLOSED -> true;
            case OPEN -> now - openedAt >= pauseNanos;
            case HALF_OPEN -> !probing;
        };
    }

    /** Allows one attempt or returns false; each attempt must be followed by {@link #record}. */
    synchronized boolean tryAcquire(long now) {
        if (!allows(now)) {
            return false;
        }
        if (state != State.CLOSED) {
            state = State.HALF_OPEN;
            probing = true;
        }
        return true;
    }

    synchronized void record(AttemptResult result, long now) {
        if (state == State.CLOSED) {
            recordClosed(result, now);
        } else if (state == State.HALF_OPEN) {
            recordProbe(result, now);
        }
    }

    synchronized boolean isOpen() {
        return state == State.OPEN;
    }

    private void recordClosed(AttemptResult result, long now) {
        if (result == AttemptResult.ABANDONED) {
            return;
        }
        long mask = window == Long.SIZE ? -1L : (1L << window) - 1;
        failureBits = (failureBits << 1 | (result.isFailure() ? 1 : 0)) & mask;
        recorded = Math.min(recorded + 1, window);
        if (recorded == window && Long.bitCount(failureBits) >= failureRatio * window) {
            open(now);
        }
    }

    private void recordProbe(AttemptResult result, long now) {
        probing = false;
        if (result.isFailure()) {
            open(now);
        } else if (result == AttemptResult.ANSWERED) {
            state = State.CLOSED;
        }
    }

    private void open(long now) {
        state = State.OPEN;
        openedAt = now;
        failureBits = 0;
        recorded = 0;
    }
}
