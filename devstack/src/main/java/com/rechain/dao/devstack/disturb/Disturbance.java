package com.rechain.dao.devstack.disturb;

import com.rechain.dao.devstack.process.FrozenProcesses;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates an overloaded machine: runs a busy loop per processor and pauses single processes. The
 * seed fixes the durations and, given the same processes, the order of pauses.
 */
final class Disturbance implements AutoCloseable {
    private final List<Thread> threads;

    private Disturbance(List<Thread> threads) {
        this.threads = List.copyOf(threads);
    }

    /**
     * Starts the disturbance.
     *
     * @param root the process whose descendants are paused; the process itself is not
     * @param frozen processes that a test has stopped on purpose and that must stay stopped
     */
    static Disturbance start(ProcessHandle root, FrozenProcesses frozen, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Thread> threads = new ArrayList<>();
        threads.add(startThread("pauses", new ProcessPauses(root, frozen, random.split())));
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            threads.add(startThread("busy-" + i, new BusyLoop(random.split())));
        }
        return new Disturbance(threads);
    }

    /** Ends the disturbance. When this returns, no process is paused. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static Thread startThread(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).start(work);
    }
}
