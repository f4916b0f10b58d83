package com.rechain.dao.devstack.launch;

import java.time.Duration;
import java.util.Locale;

/** Reports which steps have finished, and how long they took. */
@FunctionalInterface
public interface Progress {
    /** Reports nothing, for tests. */
    Progress SILENT = (_, _) -> {};

    /** Prints lines that the summary of {@code ./dao test} collects. */
    Progress FOR_TESTS =
            (step, took) ->
                    System.out.printf(
                            Locale.ROOT, "%s started in %.1fs%n", step, took.toMillis() / 1000.0);

    void ready(String step, Duration took);

    /** Runs a step and reports its end. */
    default void timed(String step, Runnable work) {
        long begin = System.nanoTime();
        work.run();
        ready(step, Duration.ofNanos(System.nanoTime() - begin));
    }
}
