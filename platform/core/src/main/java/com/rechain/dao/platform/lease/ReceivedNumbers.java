package com.rechain.dao.platform.lease;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tracks which numbered messages of one sender have arrived. They may come in any order: a number
 * is missing only once a count of the sender includes it. Not thread-safe.
 */
final class ReceivedNumbers {
    /** With more messages behind a hole, it counts as missing even if no count arrives. */
    static final int MAX_AHEAD = 10_000;

    private final NavigableSet<Long> ahead = new TreeSet<>();
    private final Deque<Count> unmet = new ArrayDeque<>();
    private long completeUpTo;
    private long lastHeardNanos;

    /** Two, because a message from before the subscription can be in flight at the first count. */
    private int joiningCounts = 2;

    private record Count(long value, long heardAtNanos) {}

    void recordNumber(long number, long now) {
        lastHeardNanos = now;
        if (number > completeUpTo) {
            ahead.add(number);
            advanceTo(completeUpTo);
        }
        if (ahead.size() > MAX_AHEAD && unmet.isEmpty()) {
            unmet.add(new Count(ahead.last(), now));
        }
    }

    /**
     * Records that the sender has published all messages up to {@code count}.
     *
     * @return whether missing numbers were skipped, because the sender is new to this receiver and
     *     may have published them before the receiver subscribed
     */
    boolean recordCount(long count, long now) {
        lastHeardNanos = now;
        long highest = ahead.isEmpty() ? count : Math.max(count, ahead.last());
        if (joiningCounts > 0 && highest > completeUpTo) {
            joiningCounts--;
            advanceTo(highest);
            return true;
        }
        joiningCounts = 0;
        if (count > completeUpTo) {
            unmet.add(new Count(count, now));
        }
        return false;
    }

    boolean isMissingAny() {
        return !unmet.isEmpty();
    }

    /** Whether a number that was missing at the given time is still missing. */
    boolean isMissingSince(long nanos) {
        return isMissingAny() && nanos - unmet.getFirst().heardAtNanos() >= 0;
    }

    /** Stops waiting for the missing numbers. */
    void skipMissing() {
        advanceTo(unmet.stream().mapToLong(Count::value).max().orElse(0));
    }

    long lastHeardNanos() {
        return lastHeardNanos;
    }

    private void advanceTo(long number) {
        completeUpTo = Math.max(completeUpTo, number);
        while (!ahead.isEmpty() && ahead.first() <= completeUpTo + 1) {
            completeUpTo = Math.max(completeUpTo, ahead.removeFirst());
        }
        unmet.removeIf(count -> count.value() <= completeUpTo);
    }
}
