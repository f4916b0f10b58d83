package com.rechain.dao.perf.measure;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * CPU time of named processes with all their threads and child processes. Linux counts it in
 * hundredths of a second.
 *
 * @param nanos by process name
 */
public record CpuTime(Map<String, Long> nanos) {
    // The unit of times in /proc, which is the same on every Linux system.
    private static final long NANOS_PER_TICK = 10_000_000;

    public CpuTime {
        nanos = Map.copyOf(nanos);
    }

    /** The time used until now; 0 for a process that has ended. */
    public static CpuTime of(Map<String, Long> pids) {
        Map<String, Long> nanos = new TreeMap<>();
        pids.forEach((name, pid) -> nanos.put(name, ofProcess(pid).toNanos()));
        return new CpuTime(nanos);
    }

    /** Like {@link #of}, without the JIT compilers, which go idle once a service is warm. */
    public static CpuTime withoutCompilers(Map<String, Long> pids) {
        Map<String, Long> nanos = new TreeMap<>(of(pids).nanos);
        pids.forEach((name, pid) ->
                nanos.merge(
                        name,
                        -CompilerTime.of(List.of(pid)).compilers() * NANOS_PER_TICK,
                        Long::sum));
        return new CpuTime(nanos);
    }

    /**
     * CPU time of the calling thread in nanoseconds; 0 for a virtual thread, which the JVM does not
     * measure.
     */
    public static long ofThisThread() {
        if (Thread.currentThread().isVirtual()) {
            return 0;
        }
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /**
     * CPU time of a process and of the processes that it has started, such as the decoders of
     * media-service, whether they still run or not.
     */
    public static Duration ofProcess(long pid) {
        long children =
                ProcessHandle.of(pid).stream()
                        .flatMap(ProcessHandle::descendants)
                        .mapToLong(child -> ticks(child.pid()))
                        .sum();
        return Duration.ofNanos((ticks(pid) + children) * NANOS_PER_TICK);
    }

    private static long ticks(long pid) {
        try {
            ProcessStat stat = ProcessStat.of(pid);
            return stat.ticks() + stat.endedChildrenTicks();
        } catch (IOException _) {
            return 0;
        }
    }

    public CpuTime since(CpuTime before) {
        Map<String, Long> used = new TreeMap<>();
        nanos.forEach((name, now) -> used.put(name, now - before.nanos.getOrDefault(name, 0L)));
        return new CpuTime(used);
    }

    public double microsPer(long requests) {
        long sum = nanos.values().stream().mapToLong(Long::longValue).sum();
        return requests == 0 ? 0 : sum / 1e3 / requests;
    }

    /**
     * Lists the nanoseconds of each process divided by {@code divisor}, the most expensive first.
     */
    public String breakdown(double divisor) {
        return nanos.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(part ->
                        String.format(
                                Locale.ROOT, "%s %.1f", part.getKey(), part.getValue() / divisor))
                .collect(Collectors.joining(", "));
    }
}
