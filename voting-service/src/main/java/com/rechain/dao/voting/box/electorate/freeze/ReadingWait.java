package com.rechain.dao.voting.box.electorate.freeze;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** How long a vote waits for the reading of its token, and how often it asks for it. */
record ReadingWait(Instant startsAt, Instant endsAt, Duration minPause, Duration maxPause) {
    /** A pause is a twentieth of the wait so far. Doubling pauses could double the delay. */
    private static final int PAUSE_DIVISOR = 20;

    /** The pause before the next attempt; empty once a quarter of the vote's time has passed. */
    Optional<Duration> pauseAt(Instant now) {
        Duration waited = Duration.between(startsAt, now);
        if (waited.compareTo(Duration.between(startsAt, endsAt).dividedBy(4)) >= 0) {
            return Optional.empty();
        }
        long millis = Math.max(minPause.toMillis(), waited.toMillis() / PAUSE_DIVISOR);
        return Optional.of(Duration.ofMillis(Math.min(millis, maxPause.toMillis())));
    }
}
