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
 * Limits how many requests of one account run in the services at once; the others wait in a FIFO
 * queue. A long queue counts as a flood: then requests run one at a time, with a pause after each.
 * Thread-safe.
 */
final class AccountConcurrencyLimit {
    static final int MAX_RUNNING = 6;
    static final int FLOOD_THRESHOLD = 50;
    static final int MAX_WAITING = 200;

    /** In a flood, the pause after a request is its duration times this factor. */
    private static final int PAUSE_FACTOR = 9;

    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(250).toNanos();

    private final Map<UUID, AccountQueue> queuesByAccount = new ConcurrentHashMap<>();
    private final long factor;

    /** One account's running and queued requests. Changed only inside {@code compute}. */
    private static final class AccountQueue {
        private final Queue<Runnable> waiting = new ArrayDeque<>(0);
        private volatile int running;
        private volatile boolean flooding;
        private volatile int length;
    }

    /**
     * @param factor multiplies all limits
     */
    AccountConcurrencyLimit(int factor) {
        this.factor = factor;
    }

    long maxWaiting() {
        return MAX_WAITING * factor;
    }

    boolean isFull(UUID account) {
        AccountQueue line = queuesByAccount.get(account);
        return line != null && line.length >= maxWaiting();
    }

    /**
     * Returns true if the request may run now. Otherwise queues it and runs {@code onAdmitted} once
     * it is admitted. In both cases {@link #leave} must follow, unless {@link #withdraw} succeeds.
     */
    boolean enter(UUID account, Runnable onAdmitted) {
        boolean[] admitted = {false};
        queuesByAccount.compute(
                account,
                (_, known) -> {
                    AccountQueue line = known == null ? new AccountQueue() : known;
                    admitted[0] = line.waiting.isEmpty() && line.running < MAX_RUNNING * factor;
                    if (admitted[0]) {
                        line.running = line.running + 1;
                    } else {
                        line.waiting.add(onAdmitted);
                        line.length = line.waiting.size();
                        line.flooding |= line.length >= FLOOD_THRESHOLD * factor;
                    }
                    return line;
                });
        return admitted[0];
    }

    /** Removes a request from the queue. Returns false if it is no longer queued. */
    boolean withdraw(UUID account, Runnable onAdmitted) {
        boolean[] waited = {false};
        queuesByAccount.computeIfPresent(
                account,
                (_, line) -> {
                    waited[0] = line.waiting.remove(onAdmitted);
                    line.length = line.waiting.size();
                    line.flooding &= !line.waiting.isEmpty();
                    return line;
                });
        return waited[0];
    }

    /** The number of running requests of all accounts. */
    int running() {
        return queuesByAccount.values().stream().mapToInt(line -> line.running).sum();
    }

    /** The number of queued requests of all accounts. */
    int waiting() {
        return queuesByAccount.values().stream().mapToInt(line -> line.length).sum();
    }

    /** The pause before {@link #leave}, in nanoseconds; 0 unless the account is flooding. */
    long pauseNanos(UUID account, long elapsedNanos) {
        AccountQueue line = queuesByAccount.get(account);
        return line != null && line.flooding
                ? Math.min(PAUSE_FACTOR * elapsedNanos, MAX_PAUSE_NANOS)
                : 0;
    }

    /** Releases a request's slot, and admits the next queued request if the limit allows. */
    void leave(UUID account) {
        List<Runnable> next = new ArrayList<>(0);
        queuesByAccount.computeIfPresent(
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
