package com.rechain.dao.perf.bench.suite.upload;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Threads that upload pictures without a pause. With more threads than media-service has decoding
 * slots, the service is never idle.
 */
final class Uploaders implements AutoCloseable {
    // Platform threads: virtual ones would starve each other if an upload never blocks.
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final long started = System.nanoTime();
    private final Runnable upload;
    private final List<Future<Long>> uploaded;
    private volatile boolean stopped;

    private Uploaders(int people, Runnable upload) {
        this.upload = upload;
        uploaded =
                IntStream.range(0, people).mapToObj(_ -> threads.submit(this::uploadMany)).toList();
    }

    /**
     * @param upload uploads a picture and waits for the answer
     */
    static Uploaders start(int people, Runnable upload) {
        return new Uploaders(people, upload);
    }

    /**
     * Stops after the uploads in flight and returns the uploads per second.
     *
     * @throws ExecutionException when an upload failed
     */
    double stop() throws ExecutionException, InterruptedException {
        stopped = true;
        long sum = 0;
        for (Future<Long> one : uploaded) {
            sum += one.get();
        }
        return sum * 1e9 / (System.nanoTime() - started);
    }

    @Override
    public void close() {
        stopped = true;
        threads.close();
    }

    private long uploadMany() {
        long count = 0;
        // Upload at least once: the thread may start after stop() was called.
        do {
            upload.run();
            count++;
        } while (!stopped);
        return count;
    }
}
