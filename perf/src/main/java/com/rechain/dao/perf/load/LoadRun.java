package com.rechain.dao.perf.load;

import com.rechain.dao.perf.measure.CpuTime;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One run of the load generator: its schedule and its results. */
final class LoadRun {
    private final double rate;
    private final long total;
    private final double nanosBetween;
    private final Map<String, ResponseStatistics> kinds = new TreeMap<>();
    private final long started = System.nanoTime();
    private final long cpuAtStart = CpuTime.ofThisThread();
    private long lastSent = started;
    private long ended = started;
    private long sent;
    private long extraRequests;
    private long answered;

    LoadRun(double rate, long total) {
        this.rate = rate;
        this.total = total;
        nanosBetween = 1e9 / rate;
    }

    @FunctionalInterface
    interface Sender {
        void send(long number, long dueAt);
    }

    boolean allSent() {
        return sent == total;
    }

    boolean hasRequestsInFlight() {
        return answered < sent + extraRequests;
    }

    boolean allAnswered() {
        return answered == total + extraRequests;
    }

    /** Counts an extra request that is not part of the schedule. */
    void countExtraRequest() {
        extraRequests++;
    }

    void sendWhatIsDue(Sender sender) {
        long now = System.nanoTime();
        while (sent < total && dueAt(sent) <= now) {
            long number = sent++;
            sender.send(number, dueAt(number));
            // Read the clock again: many requests can be due at once, and building them takes time.
            lastSent = System.nanoTime();
        }
    }

    /** The time until the next request is due; 0 or less if one is due now. */
    long nanosUntilNext() {
        return allSent() ? 0 : dueAt(sent) - System.nanoTime();
    }

    void record(DueRequest due, Response response) {
        ended = System.nanoTime();
        kinds.computeIfAbsent(due.request().kind(), _ -> new ResponseStatistics())
                .add(response.status(), (ended - due.at()) / 1_000);
        answered++;
        Consumer<Response> listener = due.request().listener();
        if (listener != null) {
            listener.accept(response);
        }
    }

    LoadResult result() {
        return new LoadResult(
                rate,
                total,
                sent,
                kinds,
                Duration.ofNanos(lastSent - started),
                Duration.ofNanos(ended - started),
                Duration.ofNanos(CpuTime.ofThisThread() - cpuAtStart));
    }

    private long dueAt(long number) {
        return started + (long) (number * nanosBetween);
    }
}
