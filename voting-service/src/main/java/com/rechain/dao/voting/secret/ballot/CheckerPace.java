package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets open ballots go first. If one was stored, a checker pauses after its check for three times
 * as long as that took. So few open ballots cost the checkers little, and many leave them a quarter
 * of their time.
 */
final class CheckerPace {
    private static final int PAUSE_PER_WORK = 3;
    private static final Duration MAX_PAUSE = Duration.ofMillis(300);
    static final Duration LAST_MINUTE = Duration.ofMinutes(1);
    private static final Duration HURRY = Duration.ofSeconds(2);

    private final AtomicBoolean sawOpenBallot = new AtomicBoolean();
    private final Ticker clock;
    private volatile long hurryUntil;

    CheckerPace(Ticker clock) {
        this.clock = clock;
        hurryUntil = clock.read();
    }

    void noteOpenBallot() {
        // Every open ballot comes by here, and reading is cheaper than writing.
        if (!sawOpenBallot.get()) {
            sawOpenBallot.set(true);
        }
    }

    /** A ballot that has its slot in the backlog must be checked before its box is locked. */
    void noteSecretBallot(Duration untilEnd) {
        if (untilEnd.compareTo(LAST_MINUTE) <= 0) {
            hurryUntil = clock.read() + HURRY.toNanos();
        }
    }

    long pauseNanosAfter(long workNanos) {
        return sawOpenBallot.getAndSet(false) && clock.read() - hurryUntil >= 0
                ? Math.min(PAUSE_PER_WORK * workNanos, MAX_PAUSE.toNanos())
                : 0;
    }
}
