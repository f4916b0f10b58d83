package com.rechain.dao.perf.load;

import java.net.URI;
import java.time.Duration;
import java.util.function.LongFunction;

/**
 * A closed-loop load: each client sends its next request when the previous one is answered. This
 * finds a server's maximum throughput in a single load, but says nothing about its latency.
 */
public final class ClosedLoop {
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

    private final OpenLoop generator;
    private final LongFunction<PlannedRequest> plan;
    private final long end;
    private long sent;

    private ClosedLoop(OpenLoop generator, LongFunction<PlannedRequest> plan, Duration time) {
        this.generator = generator;
        this.plan = plan;
        end = System.nanoTime() + time.toNanos();
    }

    /** Sends requests for {@code time}, then waits for the outstanding responses. */
    public static LoadResult run(
            URI target, int clients, Duration time, LongFunction<PlannedRequest> plan) {
        try (OpenLoop generator = new OpenLoop(target)) {
            generator.neverQueue();
            generator.awaitResponsesFor(time.plusMinutes(1));
            ClosedLoop loop = new ClosedLoop(generator, plan, time);
            return generator.run(clients * 10, Duration.ofMillis(100), _ -> loop.next());
        }
    }

    private PlannedRequest next() {
        return plan.apply(sent++).andThen(this::onResponse);
    }

    private void onResponse(Response response) {
        if (System.nanoTime() - end >= 0) {
            return;
        }
        if (response.status() / 100 == 2) {
            generator.sendExtra(next());
        } else {
            generator.sendExtraAfter(PAUSE_AFTER_FAILURE, next());
        }
    }
}
