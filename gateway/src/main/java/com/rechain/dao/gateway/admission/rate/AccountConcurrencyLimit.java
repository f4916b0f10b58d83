package com.rechain.dao.gateway.admission.rate;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets an account have only a few requests in the services at a time; the others wait in their
 * order. If many wait, the account is flooding: then one goes at a time, and a pause follows each.
 * Thread-safe.
 */
final class AccountConcurrencyLimit {
    static final int AT_A_TIME = 6;
    static final int FLOOD = 50;
    static final int MOST_WAITING = 200;

    /** In a flood, the pause after a request is its duration times this factor. */
    private static final int PAUSE = 9;

    private static final long LONGEST_PAUSE = Duration.ofMillis(250).toNanos();

    private final Map<UUID, Line> lines = new ConcurrentHashMap<>();
    private final long factor;

    /** The requests of one account. Changed only inside {@code compute}. */
    private static final class Line {
        private final Queue<Runnable> waiting = new ArrayDeque<>(0);
        private volatile int running;
        private volatile boolean flooding;
        private volatile int length;
    }

    /**
     * @param factor multiplies the numbers of requests
     */
    AccountConcurrencyLimit(int factor) {
        this.factor = factor;
    }

    long mostWaiting() {
        return MOST_WAITING * factor;
    }

    /** Whether the account's queue is full. */
    boolean isFull(UUID account) {
        Line line = lines.get(account);
        return line != null && line.length >= mostWaiting();
    }

    /**
     * Returns whether a request may go now. If not, {@code later} is run when it may. In both cases
     * {@link #leave} must follow, unless {@link #withdraw} succeeds.
     */
    boolean enter(UUID account, Runnable later) {
        boolean[] goes = {false};
        lines.compute(
                account,
                (_, known) -> {
                    Line line = known == null ? new Line() : known;
                    goes[0] = line.waiting.isEmpty() && line.running < AT_A_TIME * factor;
                    if (goes[0]) {
                        line.running = line.running + 1;
                    } else {
                        line.waiting.add(later);
                        line.length = line.waiting.size();
                        line.flooding |= line.length >= FLOOD * factor;
                    }
                    return line;
                });
        return goes[0];
    }

    /** Takes a request out of the line. Returns false if it no longer waits. */
    boolean withdraw(UUID account, Runnable later) {
        boolean[] waited = {false};
        lines.computeIfPresent(
                account,
                (_, line) -> {
                    waited[0] = line.waiting.remove(later);
                    line.length = line.waiting.size();
                    line.flooding &= !line.waiting.isEmpty();
                    return line;
                });
        return waited[0];
    }

    /** The requests of all accounts that have a turn. */
    int running() {
        return lines.values().stream().mapToInt(line -> line.running).sum();
    }

    /** The requests of all accounts that wait for a turn. */
    int waiting() {
        return lines.values().stream().mapToInt(line -> line.length).sum();
    }

    /**
     * The nanoseconds between the end of a request that lasted {@code took} and its {@link #leave}.
     */
    long pause(UUID account, long took) {
        Line line = lines.get(account);
        return line != null && line.flooding ? Math.min(PAUSE * took, LONGEST_PAUSE) : 0;
    }

    /** Ends the turn of a request, and lets the next one go. */
    void leave(UUID account) {
        List<Runnable> next = new ArrayList<>(0);
        lines.computeIfPresent(
                account,
                (_, line) -> {
                    if (line.waiting.isEmpty() || (line.flooding && line.running > 1)) {
                        line.running = line.running - 1;
                    } else {
                        next.add(line.waiting.remove());
                        line.length = line.waiting.size();
                    }
                    line.flooding &= !line.waiting.isEmpty();
                    return line.running == 0 ? null : line;
                });
        next.forEach(Runnable::run);
    }
}
