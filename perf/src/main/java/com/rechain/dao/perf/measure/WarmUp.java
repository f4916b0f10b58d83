package com.rechain.dao.perf.measure;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;

/**
 * Repeats a load until the JIT compilers are nearly idle. Their CPU time after a start is not
 * representative of a service that runs for weeks.
 */
public final class WarmUp {
    private static final int MAX_ROUNDS = 20;
    private static final double MAX_COMPILER_SHARE = 0.05;

    private WarmUp() {}

    /** One round of load. */
    @FunctionalInterface
    public interface Round<X extends Exception> {
        void run() throws X;
    }

    /**
     * Runs {@code round} until the compilers use less than 5 % of the CPU time, at most twenty
     * times.
     *
     * @param used measures the CPU time used until now
     */
    public static <X extends Exception> void until(Supplier<CompilerTime> used, Round<X> round)
            throws X {
        until(used, ChronoUnit.FOREVER.getDuration(), round);
    }

    /** Like {@link #until(Supplier, Round)}, but starts no new round after {@code limit}. */
    public static <X extends Exception> void until(
            Supplier<CompilerTime> used, Duration limit, Round<X> round) throws X {
        long began = System.nanoTime();
        for (int i = 0; i < MAX_ROUNDS; i++) {
            CompilerTime before = used.get();
            round.run();
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            if (used.get().shareSince(before) < MAX_COMPILER_SHARE || took.compareTo(limit) >= 0) {
                return;
            }
        }
    }
}
