package com.rechain.dao.gateway.admission.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Counts the users who have a valid access token, each of them once. Thread-safe. */
final class ActiveUsers {
    private final Cache<UUID, Instant> tokenExpiryByUser;
    private final Clock clock;

    ActiveUsers(int max, Clock clock) {
        this.clock = clock;
        this.tokenExpiryByUser =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .maximumSize(max)
                        .expireAfter(Expiry.writing((UUID _, Instant end) -> timeUntil(end)))
                        .ticker(() -> Duration.between(Instant.EPOCH, clock.instant()).toNanos())
                        .build();
    }

    void recordSeen(UUID user, Instant end) {
        // Most requests repeat a known token, and a read is cheaper than a write.
        if (!end.equals(tokenExpiryByUser.getIfPresent(user))) {
            tokenExpiryByUser.put(user, end);
        }
    }

    int count() {
        tokenExpiryByUser.cleanUp();
        return Math.toIntExact(tokenExpiryByUser.estimatedSize());
    }

    private Duration timeUntil(Instant end) {
        Duration left = Duration.between(clock.instant(), end);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
