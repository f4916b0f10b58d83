package com.rechain.dao.e2e.support;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Waits for conditions, never for time. */
public final class Waiting {
    private Waiting() {}

    /**
     * The first value of {@code source} that {@code wanted} accepts, within two minutes. Exceptions
     * count as "not yet"; a timeout names the last one.
     */
    public static <T> T until(Supplier<T> source, Predicate<T> wanted) {
        return untilSteady(Duration.ZERO, source, wanted);
    }

    /** Like {@link #until}, but every value must have been accepted for this long. */
    public static <T> T untilSteady(Duration span, Supplier<T> source, Predicate<T> wanted) {
        AtomicReference<RuntimeException> last = new AtomicReference<>();
        try {
            return Awaitility.await()
                    .during(span)
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(50))
                    .ignoreExceptions()
                    .until(() -> noting(last, source), wanted);
        } catch (ConditionTimeoutException timeout) {
            if (last.get() != null) {
                timeout.addSuppressed(last.get());
            }
            throw timeout;
        }
    }

    private static <T> T noting(AtomicReference<RuntimeException> last, Supplier<T> source) {
        try {
            T value = source.get();
            last.set(null);
            return value;
        } catch (RuntimeException e) {
            last.set(e);
            throw e;
        }
    }
}
