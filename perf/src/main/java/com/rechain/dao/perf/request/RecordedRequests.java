package com.rechain.dao.perf.request;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** The requests of a run, counted by second, step and status. Writes are also kept individually. */
public final class RecordedRequests {
    private static final int SLOWEST = 20;
    private static final int DIGITS = 2;

    private final SortedMap<Slot, Histogram> slots = new TreeMap<>();
    private final List<RequestLine> writes = new ArrayList<>();
    private final PriorityQueue<RequestLine> slowest =
            new PriorityQueue<>(Comparator.comparingLong(RequestLine::micros));
    private long begin = Long.MAX_VALUE;
    private long lastSent;

    /**
     * Identifies a count: the second of the run in which requests were sent, their step and status.
     */
    public record Slot(int second, String step, int status) implements Comparable<Slot> {
        private static final Comparator<Slot> ORDER =
                Comparator.comparingInt(Slot::second)
                        .thenComparing(Slot::step)
                        .thenComparingInt(Slot::status);

        @Override
        public int compareTo(Slot other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Reads the log of a load tool.
     *
     * @throws IllegalArgumentException when a line is incomplete
     */
    public static RecordedRequests read(Path log) throws IOException {
        RecordedRequests requests = new RecordedRequests();
        requests.begin = firstSent(log);
        try (Stream<String> lines = Files.lines(log)) {
            lines.filter(line -> !line.isBlank()).map(RequestLine::parse).forEach(requests::add);
        }
        return requests;
    }

    /** When the first request was sent, in epoch milliseconds. */
    public long begin() {
        return begin;
    }

    public long lastSent() {
        return lastSent;
    }

    public SortedMap<Slot, Histogram> slots() {
        return slots;
    }

    public List<RequestLine> writes() {
        return writes;
    }

    public List<RequestLine> slowest() {
        return slowest.stream()
                .sorted(Comparator.comparingLong(RequestLine::micros).reversed())
                .toList();
    }

    public boolean isEmpty() {
        return slots.isEmpty();
    }

    private void add(RequestLine line) {
        int second = (int) TimeUnit.MILLISECONDS.toSeconds(line.sentAt() - begin);
        slots.computeIfAbsent(
                        new Slot(second, line.step(), line.status()), _ -> new Histogram(DIGITS))
                .recordValue(line.micros());
        lastSent = Math.max(lastSent, line.sentAt());
        if (line.acknowledged() || line.refused() || line.undecided()) {
            writes.add(line);
        }
        slowest.add(line);
        if (slowest.size() > SLOWEST) {
            slowest.poll();
        }
    }

    private static long firstSent(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> line.indexOf('\t') > 0)
                    .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf('\t'))))
                    .min()
                    .orElse(Long.MAX_VALUE);
        }
    }
}
