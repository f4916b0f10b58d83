package com.rechain.dao.perf.pools;

import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Measures the throughput of many callers that share a connection pool. */
record PoolBenchmark(PoolWorkload work, Duration each) {
    /** As many as in a busy service: more than any of the pools has. */
    private static final int CALLERS = 64;

    /**
     * The result for one pool size.
     *
     * @param waitMillis 99th percentile of the wait for a connection
     * @param millis 99th percentile of the whole time, including the wait
     */
    record Point(int size, double perSecond, double waitMillis, double millis, long refused) {}

    Point measure(int size, Sql.Opener opener) throws SQLException, InterruptedException {
        try (Pool pool = new Pool(size, opener)) {
            run(pool, Duration.ofMillis(500), new Timings());
            Timings timings = new Timings();
            long started = System.nanoTime();
            run(pool, each, timings);
            double seconds = (System.nanoTime() - started) / 1e9;
            return new Point(
                    size,
                    timings.done.get() / seconds,
                    timings.waits.getValueAtPercentile(99) / 1e6,
                    timings.totals.getValueAtPercentile(99) / 1e6,
                    timings.refused.get());
        }
    }

    private static final class Timings {
        private final Histogram waits = new ConcurrentHistogram(3);
        private final Histogram totals = new ConcurrentHistogram(3);
        private final AtomicLong done = new AtomicLong();
        private final AtomicLong refused = new AtomicLong();
    }

    private void run(Pool pool, Duration duration, Timings timings)
            throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + duration.toNanos();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                running.add(
                        callers.submit(() -> {
                            call(pool, deadline, timings);
                            return null;
                        }));
            }
            for (Future<?> caller : running) {
                caller.get();
            }
        } catch (ExecutionException e) {
            throw new SQLException("a connection failed: " + e.getMessage(), e);
        }
    }

    private void call(Pool pool, long deadline, Timings timings)
            throws SQLException, InterruptedException {
        while (System.nanoTime() < deadline) {
            long started = System.nanoTime();
            Connection connection = pool.take();
            long got = System.nanoTime();
            if (connection == null) {
                timings.refused.incrementAndGet();
                continue;
            }
            try {
                work.action().accept(connection);
            } finally {
                pool.giveBack(connection);
            }
            timings.waits.recordValue(got - started);
            timings.totals.recordValue(System.nanoTime() - started);
            timings.done.addAndGet(work.size());
        }
    }
}
