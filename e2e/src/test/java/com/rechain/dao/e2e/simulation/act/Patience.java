package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.e2e.simulation.model.Breach;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for the platform. It asks less and less often, since many simulations wait at once. */
public final class Patience {
    public static final Duration USUAL =
            Duration.ofSeconds(Long.getLong("dao.simulation.patience", 60));

    private Patience() {}

    /**
     * The first value that comes without a breach. When the time is up, it throws the last breach.
     */
    public static <T> T until(Duration limit, Supplier<T> attempt) {
        Instant end = Instant.now().plus(limit);
        for (long millis = 100; ; millis = Math.min(2 * millis, 1_000)) {
            try {
                return attempt.get();
            } catch (Breach breach) {
                if (Instant.now().isAfter(end)) {
                    throw breach;
                }
            }
            LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
        }
    }

    static <T> T until(Supplier<T> source, Predicate<T> wanted, String otherwise) {
        return until(
                USUAL.multipliedBy(2),
                () -> {
                    T value = source.get();
                    Rule.AGREEMENT.require(wanted.test(value), otherwise, value);
                    return value;
                });
    }
}
