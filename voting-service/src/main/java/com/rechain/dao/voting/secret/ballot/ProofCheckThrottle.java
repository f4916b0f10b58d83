package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives non-secret ("open") ballots priority over the proof checks of secret ballots. If a
 * non-secret ballot was stored, a checker thread pauses for three times the duration of its last
 * check. So a few such ballots cost the checkers little, and many still leave them a quarter of
 * their time.
 */
final class ProofCheckThrottle {
    private static final int PAUSE_PER_WORK = 3;
    private static final Duration MAX_PAUSE = Duration.ofMillis(300);
    static final Duration LAST_MINUTE = Duration.ofMinutes(1);
    private static final Duration NO_PAUSE_PERIOD = Duration.ofSeconds(2);

    private final AtomicBoolean sawOpenBallot = new AtomicBoolean();
    private final Ticker clock;
    private volatile long noPauseUntilNanos;

    ProofCheckThrottle(Ticker clock) {
        this.clock = clock;
        noPauseUntilNanos = clock.read();
    }

    void noteOpenBallot() {
        // Runs for every non-secret ballot, so avoid the write where a read will do.
        if (!sawOpenBallot.get()) {
            sawOpenBallot.set(true);
        }
    }

    /** Suspends the pauses in a vote's last minute, so that queued ballots are checked in time. */
    void noteSecretBallot(Duration untilEnd) {
        if (untilEnd.compareTo(LAST_MINUTE) <= 0) {
            noPauseUntilNanos = clock.read() + NO_PAUSE_PERIOD.toNanos();
        }
    }

    long pauseNanosAfter(long workNanos) {
        return sawOpenBallot.getAndSet(false) && clock.read() - noPauseUntilNanos >= 0
                ? Math.min(PAUSE_PER_WORK * workNanos, MAX_PAUSE.toNanos())
                : 0;
    }
}
