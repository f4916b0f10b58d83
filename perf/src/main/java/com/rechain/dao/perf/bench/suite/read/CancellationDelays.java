package com.rechain.dao.perf.bench.suite.read;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/** Cancels proposals one by one, and measures how long an anonymous reader takes to see it. */
final class CancellationDelays implements AutoCloseable {
    private static final long READ_EVERY_NANOS = 5_000_000;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ApiClient reader;
    private final LoadTestSpace space;
    private final List<UUID> live;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> started = new ArrayList<>();
    private final Histogram stale = new SynchronizedHistogram(60_000_000, 3);
    private final AtomicLong reads = new AtomicLong();

    /**
     * @param live proposals that can still be canceled, the most popular first; canceled ones are
     *     removed
     */
    CancellationDelays(TemporaryPlatform platform, LoadTestSpace space, List<UUID> live) {
        this.reader = platform.anonymous();
        this.space = space;
        this.live = live;
    }

    /** Starts to cancel the most popular remaining proposal. */
    void cancelNext() {
        if (live.isEmpty()) {
            throw new IllegalStateException("no proposal is left to cancel");
        }
        UUID proposal = live.removeFirst();
        started.add(threads.submit(() -> cancelAndAwaitVisible(proposal)));
    }

    /** Waits until all cancellations have been seen. */
    void await() throws InterruptedException, ExecutionException {
        for (Future<?> one : started) {
            one.get();
        }
    }

    int count() {
        return started.size();
    }

    long pollCount() {
        return reads.get();
    }

    double staleMillis(double percent) {
        return stale.getValueAtPercentile(percent) / 1e3;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void cancelAndAwaitVisible(UUID proposal) {
        Map<String, String> reason = Map.of("reason", "The benchmark changes something.");
        space.owner().api().post("/api/v1/proposals/" + proposal + "/cancel", reason).orFail();
        long answered = System.nanoTime();
        while (!isSeenAsCanceled(proposal)) {
            if (System.nanoTime() - answered > LIMIT.toNanos()) {
                throw new IllegalStateException(
                        "not visible after " + LIMIT + ": " + proposal + " is canceled");
            }
            LockSupport.parkNanos(READ_EVERY_NANOS);
        }
        stale.recordValue((System.nanoTime() - answered) / 1_000);
    }

    private boolean isSeenAsCanceled(UUID proposal) {
        reads.incrementAndGet();
        return reader.get("/api/v1/proposals/" + proposal).text("state").equals("CANCELED");
    }
}
