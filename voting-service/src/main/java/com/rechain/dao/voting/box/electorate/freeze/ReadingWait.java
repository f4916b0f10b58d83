package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.voting.box.Box;
import java.time.Duration;
import java.time.Instant;

/** How long a vote waits for the reading of its token, and how often it asks for it. */
record ReadingWait(Instant startsAt, Instant endsAt, Duration minPause, Duration maxPause) {
    /** A pause is a twentieth of the wait so far. Doubling pauses could double the delay. */
    private static final int PAUSE_DIVISOR = 20;

    static ReadingWait of(Box box, ElectorateConfig config) {
        return new ReadingWait(
                box.startsAt(), box.scheduledEnd(), config.firstPause(), config.longestPause());
    }

    /** Whether a quarter of the vote's time has passed, so that it must not open any more. */
    boolean isOver(Instant now) {
        return !now.isBefore(startsAt.plus(Duration.between(startsAt, endsAt).dividedBy(4)));
    }

    /** The pause before the next attempt. */
    Duration pauseAt(Instant now) {
        long waited = Duration.between(startsAt, now).toMillis();
        long millis = Math.max(minPause.toMillis(), waited / PAUSE_DIVISOR);
        return Duration.ofMillis(Math.min(millis, maxPause.toMillis()));
    }
}
