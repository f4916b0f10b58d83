package com.rechain.dao.voting.token.electorate;

import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.freeze.ElectorateConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** How long a vote waits for its token balances to be read, and how often it polls. */
record BalanceWaitPolicy(Instant startsAt, Instant endsAt, Duration minPause, Duration maxPause) {
    /** Each pause is a twentieth of the wait so far; exponential backoff could double the delay. */
    private static final int PAUSE_DIVISOR = 20;

    /** Even without failures, reading the balances can exceed a quarter of a very short vote. */
    private static final Duration MIN_WAIT = Duration.ofMinutes(1);

    static BalanceWaitPolicy of(Box box, ElectorateConfig config) {
        return new BalanceWaitPolicy(
                box.startsAt(), box.scheduledEnd(), config.firstPause(), config.longestPause());
    }

    /** Whether it is too late to open the vote: it has ended, or lost a quarter of its time. */
    boolean isOver(Instant now) {
        Duration quarter = Duration.between(startsAt, endsAt).dividedBy(4);
        Instant deadline = startsAt.plus(Collections.max(List.of(quarter, MIN_WAIT)));
        return !now.isBefore(deadline) || !now.isBefore(endsAt);
    }

    Duration pauseAt(Instant now) {
        long waited = Duration.between(startsAt, now).toMillis();
        long millis = Math.max(minPause.toMillis(), waited / PAUSE_DIVISOR);
        return Duration.ofMillis(Math.min(millis, maxPause.toMillis()));
    }
}
