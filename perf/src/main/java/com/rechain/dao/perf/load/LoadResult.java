package com.rechain.dao.perf.load;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The result of a load.
 *
 * @param intended number of requests that were due
 * @param sent number of requests that were sent
 * @param kinds responses by kind of request
 * @param sendDuration time from the start until the last request was sent
 * @param totalDuration time from the start until the last response
 * @param generatorCpu CPU time of the generator itself
 */
public record LoadResult(
        double intendedRate,
        long intended,
        long sent,
        Map<String, ResponseStatistics> kinds,
        Duration sendDuration,
        Duration totalDuration,
        Duration generatorCpu) {

    /** Grace for the last response: a load's last ballot waits for a batch that never fills. */
    private static final Duration LAST_WAIT = Duration.ofMillis(200);

    public LoadResult {
        kinds = Map.copyOf(kinds);
    }

    /** Combines this result with that of the next load, keeping this one's intended rate. */
    public LoadResult plus(LoadResult next) {
        Map<String, ResponseStatistics> both = new TreeMap<>();
        for (LoadResult part : new LoadResult[] {this, next}) {
            part.kinds.forEach((kind, result) ->
                    both.computeIfAbsent(kind, _ -> new ResponseStatistics()).add(result));
        }
        return new LoadResult(
                intendedRate,
                intended + next.intended,
                sent + next.sent,
                both,
                sendDuration.plus(next.sendDuration),
                totalDuration.plus(next.totalDuration),
                generatorCpu.plus(next.generatorCpu));
    }

    /** The responses to requests of one kind; empty if there were none. */
    public ResponseStatistics kind(String name) {
        return kinds.getOrDefault(name, new ResponseStatistics());
    }

    /** The number of responses by status, for all kinds; 0 means no response. */
    public Map<Integer, Long> statuses() {
        return all().statuses();
    }

    /** The latency from the time a request was due to the end of its response, in microseconds. */
    public Histogram latency() {
        return all().latency();
    }

    /** Successful responses per second over the whole run, late ones included. */
    public double goodput() {
        return succeeded() * 1e9 / totalDuration.toNanos();
    }

    public long succeeded() {
        return statuses().entrySet().stream()
                .filter(entry -> entry.getKey() / 100 == 2)
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    public long failed() {
        return statuses().values().stream().mapToLong(Long::longValue).sum() - succeeded();
    }

    public double percentileMillis(double percent) {
        return all().percentileMillis(percent);
    }

    public double generatorMicros() {
        return sent == 0 ? 0 : generatorCpu.toNanos() / 1e3 / sent;
    }

    public double sentRate() {
        return sent < 2 ? intendedRate : (sent - 1) * 1e9 / Math.max(1, sendDuration.toNanos());
    }

    /** Whether the run is valid: at least 99 % of the intended rate was sent. */
    public boolean wasSentAsPlanned() {
        return sent >= 0.99 * intended && sentRate() >= 0.99 * intendedRate;
    }

    /**
     * Whether the run is valid and every request was answered successfully at the intended rate.
     */
    public boolean heldRate() {
        return wasSentAsPlanned()
                && failed() == 0
                && (goodput() >= 0.97 * intendedRate
                        || totalDuration.minus(sendDuration).compareTo(LAST_WAIT) <= 0);
    }

    private ResponseStatistics all() {
        ResponseStatistics all = new ResponseStatistics();
        kinds.values().forEach(all::add);
        return all;
    }
}
