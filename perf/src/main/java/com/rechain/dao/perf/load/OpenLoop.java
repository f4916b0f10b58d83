package com.rechain.dao.perf.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/**
 * Sends requests at a fixed rate from the calling thread. Latency counts from the time a request
 * was due, so a server that stalls is charged for every request it delayed (no coordinated
 * omission). It uses plain sockets without pipelining, because it shares the processors with the
 * measured platform and must cost little.
 */
public final class OpenLoop implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 256;
    private static final int CONNECTED_AT_ONCE = 100;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final long COARSE_NANOS = 2_000_000;
    private static final long FINE_NANOS = 30_000;

    private final Selector selector;
    private final InetSocketAddress target;
    private final String host;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 * 1024);
    private final Deque<Connection> idle = new ArrayDeque<>();
    private final Set<Connection> all = new HashSet<>();
    private final Deque<DueRequest> waiting = new ArrayDeque<>();
    private final Queue<DueRequest> delayed =
            new PriorityQueue<>((a, b) -> Long.signum(a.at() - b.at()));
    private final LoadRun noRun = new LoadRun(1, 0);
    private final Deque<Stream> streams = new ArrayDeque<>();
    private LoadRun current = noRun;
    private Duration responseTimeout = Duration.ofSeconds(15);
    private Duration streamLifetime = Duration.ZERO;
    private boolean precise = true;
    private boolean usedInTurn;
    private int maxConnections = MAX_CONNECTIONS;
    private int lost;

    private record Stream(Connection connection, long endsAt) {}

    public OpenLoop(URI target) {
        int port = target.getPort() < 0 ? 80 : target.getPort();
        this.target = new InetSocketAddress(target.getHost(), port);
        this.host = target.getAuthority();
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends one load over new connections, and closes them. */
    public static LoadResult runOnce(
            URI target, double rate, Duration duration, LongFunction<PlannedRequest> plan) {
        try (OpenLoop generator = new OpenLoop(target)) {
            return generator.run(rate, duration, plan);
        }
    }

    /**
     * Sends {@code rate} requests per second for {@code duration}; the n-th is {@code
     * plan.apply(n)}.
     */
    public LoadResult run(double rate, Duration duration, LongFunction<PlannedRequest> plan) {
        LoadRun run = new LoadRun(rate, Math.round(rate * duration.toMillis() / 1e3));
        current = run;
        while (!run.allSent()) {
            endStreams();
            run.sendWhatIsDue((number, at) -> send(new DueRequest(plan.apply(number), at), run));
            await(run.nanosUntilNext(), run);
        }
        long deadline = System.nanoTime() + responseTimeout.toNanos();
        while (!run.allAnswered() && System.nanoTime() < deadline) {
            endStreams();
            await(COARSE_NANOS * 10, run);
        }
        abandon(run);
        return run.result();
    }

    /**
     * Sends an extra request during the running load; call it from a plan or a response listener.
     * The result includes its response, but does not count it as sent.
     */
    public void sendExtra(PlannedRequest request) {
        current.countExtraRequest();
        send(new DueRequest(request, System.nanoTime()), current);
    }

    /** Like {@link #sendExtra}, but sends the request after a pause. */
    public void sendExtraAfter(Duration pause, PlannedRequest request) {
        current.countExtraRequest();
        delayed.add(new DueRequest(request, System.nanoTime() + pause.toNanos()));
    }

    /** Keeps each stream open for {@code time} after its first event, even across runs. */
    public void watchStreamsFor(Duration time) {
        streamLifetime = time;
    }

    /** Sets how long to wait for responses after the last request was sent. */
    public void awaitResponsesFor(Duration time) {
        responseTimeout = time;
    }

    /** Allows requests to be sent up to 1 ms late, which saves much CPU at low rates. */
    public void allowLateSends() {
        precise = false;
    }

    /**
     * Opens {@code count} connections and uses them in turn from now on, like many users who pause
     * between two requests.
     *
     * @throws IllegalStateException when the target does not accept them
     */
    public void connect(int count) {
        usedInTurn = true;
        for (int open = 0; open < count; open += CONNECTED_AT_ONCE) {
            int batch = Math.min(CONNECTED_AT_ONCE, count - open);
            try {
                for (int i = 0; i < batch; i++) {
                    idle.addLast(connect());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            awaitConnected();
        }
    }

    /** Opens a connection for the next request, like a user who arrives. */
    public void connectOne() {
        try {
            idle.addFirst(connect());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the connection limit: a request gets a new connection if none is idle. */
    public void neverQueue() {
        maxConnections = Integer.MAX_VALUE;
    }

    /** The number of connections that were closed unexpectedly. */
    public int lost() {
        await(0, noRun);
        return lost;
    }

    @Override
    public void close() {
        all.forEach(Connection::close);
        try {
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitConnected() {
        long deadline = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
        while (!all.stream().allMatch(Connection::connected)) {
            if (System.nanoTime() > deadline || (lost > 0 && maxConnections == MAX_CONNECTIONS)) {
                throw new IllegalStateException(
                        host + " did not accept more than " + all.size() + " connections");
            }
            await(FINE_NANOS, noRun);
        }
    }

    private void await(long nanos, LoadRun run) {
        while (!delayed.isEmpty() && System.nanoTime() - delayed.element().at() >= 0) {
            send(delayed.remove(), run);
        }
        try {
            if (nanos > (precise ? COARSE_NANOS : 0)) {
                selector.select(key -> onReady(key, run), Math.max(1, nanos / 1_000_000 - 1));
            } else if (selector.selectNow(key -> onReady(key, run)) == 0 && nanos > 0) {
                // Park instead of selecting: the selector waits at least 1 ms, longer than many
                // responses take. With no request in flight, park until the next is due.
                LockSupport.parkNanos(
                        run.hasRequestsInFlight() ? Math.min(nanos, FINE_NANOS) : nanos);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(DueRequest due, LoadRun run) {
        // A browser cannot reuse a stream's connection, so each stream opens a new one.
        boolean isStream = due.request().isStream();
        Connection free = isStream ? null : idle.pollFirst();
        if (free == null && !isStream && all.size() - streams.size() >= maxConnections) {
            waiting.addLast(due);
            return;
        }
        try {
            Connection connection = free == null ? connect() : free;
            start(connection, due, run);
        } catch (IOException _) {
            run.record(due, Response.NONE);
        }
    }

    private Connection connect() throws IOException {
        Connection made = new Connection(selector, target);
        all.add(made);
        return made;
    }

    private void start(Connection connection, DueRequest due, LoadRun run) {
        try {
            connection.send(due, due.request().bytes(host));
        } catch (IOException _) {
            drop(connection, run);
        }
    }

    private void onReady(SelectionKey key, LoadRun run) {
        Connection connection = (Connection) key.attachment();
        try {
            connection.proceed();
            Response response = connection.readable() ? connection.read(buffer) : null;
            if (response != null) {
                onResponse(connection, response, run);
            }
        } catch (IOException | MalformedResponseException _) {
            drop(connection, run);
        }
    }

    private void onResponse(Connection connection, Response response, LoadRun run) {
        DueRequest due = connection.takeDue();
        if (due != null) {
            run.record(due, response);
        }
        if (connection.watching()) {
            streams.addLast(new Stream(connection, System.nanoTime() + streamLifetime.toNanos()));
        } else if (!connection.isOpen()) {
            lost++;
            all.remove(connection);
            sendWaiting(run);
        } else if (due != null && due.request().isStream()) {
            // The stream was refused. Close it: retries open new connections, which would pile up.
            connection.close();
            all.remove(connection);
        } else if (waiting.isEmpty() && usedInTurn) {
            idle.addLast(connection);
        } else if (waiting.isEmpty()) {
            idle.addFirst(connection);
        } else {
            start(connection, waiting.removeFirst(), run);
        }
    }

    private void endStreams() {
        long now = System.nanoTime();
        while (!streams.isEmpty() && now - streams.getFirst().endsAt() >= 0) {
            Connection ended = streams.removeFirst().connection();
            ended.close();
            all.remove(ended);
        }
    }

    private void drop(Connection connection, LoadRun run) {
        connection.close();
        lost++;
        all.remove(connection);
        idle.remove(connection);
        DueRequest due = connection.takeDue();
        if (due != null) {
            run.record(due, Response.NONE);
        }
        sendWaiting(run);
    }

    private void sendWaiting(LoadRun run) {
        if (!waiting.isEmpty()) {
            send(waiting.removeFirst(), run);
        }
    }

    /** Counts all requests that are still unanswered at the end as failed. */
    private void abandon(LoadRun run) {
        waiting.addAll(delayed);
        delayed.clear();
        while (!waiting.isEmpty()) {
            run.record(waiting.removeFirst(), Response.NONE);
        }
        for (Connection connection : Set.copyOf(all)) {
            if (!connection.isIdle()) {
                drop(connection, run);
            }
        }
    }
}
