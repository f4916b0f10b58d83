package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.platform.limit.TokenBucket;
import java.time.Duration;
import java.util.UUID;

/**
 * Rate-limits voters who sent an invalid proof in the last ten minutes: together they get five
 * checks a second. So they cannot keep the checkers busy, or take other voters' slots.
 */
final class FalseProofLimit {
    private static final int BURST = 20;
    private static final Duration REFILL = Duration.ofSeconds(4);

    private final Ticker clock;
    private final Cache<UUID, Boolean> senders;
    private final TokenBucket checks;

    FalseProofLimit(Ticker clock) {
        this.clock = clock;
        senders =
                Caffeine.newBuilder()
                        .ticker(clock)
                        .expireAfterWrite(Duration.ofMinutes(10))
                        .build();
        checks = new TokenBucket(BURST, REFILL, clock.read());
    }

    void recordFalseProof(UUID voterId) {
        senders.put(voterId, true);
    }

    boolean tryAdmit(UUID voterId) {
        return senders.getIfPresent(voterId) == null || checks.tryAcquire(clock.read());
    }
}
