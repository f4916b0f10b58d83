package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.UUID;

/**
 * Voters who have sent a false proof within ten minutes share five checks a second. So they cannot
 * keep the checkers busy, or take the places of other voters.
 */
final class FalseProofLimit {
    private static final long INTERVAL = Duration.ofMillis(200).toNanos();
    private static final int AT_ONCE = 20;

    private final Ticker clock;
    private final Cache<UUID, Boolean> senders;
    private long usedUntil;

    FalseProofLimit(Ticker clock) {
        this.clock = clock;
        senders =
                Caffeine.newBuilder()
                        .ticker(clock)
                        .expireAfterWrite(Duration.ofMinutes(10))
                        .build();
        usedUntil = clock.read();
    }

    void note(UUID voterId) {
        senders.put(voterId, true);
    }

    boolean admits(UUID voterId) {
        return senders.getIfPresent(voterId) == null || takeShared();
    }

    private synchronized boolean takeShared() {
        long now = clock.read();
        long ahead = Math.max(0, usedUntil - now) + INTERVAL;
        if (ahead > AT_ONCE * INTERVAL) {
            return false;
        }
        usedUntil = now + ahead;
        return true;
    }
}
