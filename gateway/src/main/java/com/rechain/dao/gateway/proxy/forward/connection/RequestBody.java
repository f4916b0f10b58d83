package com.rechain.dao.gateway.proxy.forward.connection;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;

/** Streams a request body to an instance with back-pressure, and enforces the size limit. */
public final class RequestBody {
    private final HttpServerRequest from;
    private final HttpClientRequest to;
    private final long limit;
    private final Runnable tooLarge;
    private long received;
    private boolean complete;
    private boolean stopped;
    private boolean paused;
    private long lastProgressNanos = System.nanoTime();

    /**
     * @param limit the largest size in bytes
     * @param tooLarge runs when the body turns out to be larger
     */
    public RequestBody(
            HttpServerRequest from, HttpClientRequest to, long limit, Runnable tooLarge) {
        this.from = from;
        this.to = to;
        this.limit = limit;
        this.tooLarge = tooLarge;
    }

    public void start() {
        from.handler(this::chunk);
        from.endHandler(_ -> end());
        from.resume();
    }

    public boolean isComplete() {
        return complete;
    }

    /** Whether the transfer is waiting for the caller, not for the instance. */
    public boolean awaitsCaller() {
        return !complete && !paused;
    }

    /** When the last part was sent, by {@link System#nanoTime}. */
    public long lastProgressAt() {
        return lastProgressNanos;
    }

    /** Stops sending. The rest of the body is ignored. */
    public void stop() {
        stopped = true;
    }

    private void chunk(Buffer chunk) {
        if (stopped) {
            return;
        }
        received += chunk.length();
        if (received > limit) {
            stopped = true;
            tooLarge.run();
            return;
        }
        lastProgressNanos = System.nanoTime();
        to.write(chunk);
        if (to.writeQueueFull()) {
            paused = true;
            from.pause();
            to.drainHandler(_ -> resume());
        }
    }

    private void resume() {
        paused = false;
        lastProgressNanos = System.nanoTime();
        from.resume();
    }

    private void end() {
        if (!stopped) {
            complete = true;
            lastProgressNanos = System.nanoTime();
            to.end();
        }
    }
}
