package com.rechain.dao.perf.bench.suite.vote;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLongArray;
import org.HdrHistogram.Histogram;

/**
 * Many clients that watch one vote's stream. Records how long each ballot takes to reach each
 * client. The calling thread reads all streams, while another thread casts the ballots.
 */
final class StreamWatchers implements AutoCloseable {
    private static final int MAX_CONNECTING = 200;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 100;

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 * 1024);
    private final Set<Watcher> open = new HashSet<>();
    private final List<InetSocketAddress> gateways;
    private final byte[] request;

    /** The send time of each ballot, indexed from 1; the first event has no ballot. */
    private final AtomicLongArray sentAt;

    /** In microseconds. */
    private final Histogram delays = new Histogram(3);

    private int arrived;
    private int lost;

    /**
     * @param gateways the gateways that share the clients
     * @param ballots how many ballots will be sent at most
     */
    StreamWatchers(List<InetSocketAddress> gateways, UUID proposal, int ballots)
            throws IOException {
        this.gateways = List.copyOf(gateways);
        this.request =
                "GET /api/v1/proposals/%s/stream HTTP/1.1\r\nHost: bench\r\nAccept: text/event-stream\r\n\r\n"
                        .formatted(proposal)
                        .getBytes(US_ASCII);
        this.sentAt = new AtomicLongArray(ballots + 1);
    }

    private static final class Watcher {
        private final BallotCountParser events = new BallotCountParser();
        private int seen;
    }

    /** Opens {@code wanted} streams. Returns when each has its first event. */
    void open(int wanted) throws IOException {
        long end = System.nanoTime() + LIMIT.toNanos();
        int started = 0;
        while (started < wanted || arrived < open.size()) {
            while (started < wanted && open.size() - arrived < MAX_CONNECTING) {
                connect();
                started++;
            }
            read();
            requireBefore(end);
        }
    }

    /** Records that ballot {@code number} (counted from 1) is being sent. Thread-safe. */
    void markSent(int number) {
        sentAt.set(number, System.nanoTime());
    }

    /** Reads until all clients have seen {@code number} ballots. */
    void await(int number) throws IOException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (open.stream().anyMatch(watcher -> watcher.seen < number)) {
            read();
            requireBefore(end);
        }
    }

    /** How many streams have ended or were refused. */
    int lost() {
        return lost;
    }

    /** The delay from ballot to client at the quantile {@code share}, in milliseconds. */
    double delayMillis(double share) {
        return delays.getValueAtPercentile(100 * share) / 1e3;
    }

    @Override
    public void close() {
        try {
            selector.keys().forEach(key -> close(key.channel()));
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void connect() throws IOException {
        SocketChannel channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.connect(gateways.get(open.size() % gateways.size()));
        Watcher watcher = new Watcher();
        open.add(watcher);
        channel.register(selector, SelectionKey.OP_CONNECT, watcher);
    }

    private void read() throws IOException {
        selector.select(this::onReady, POLL_MILLIS);
    }

    private void onReady(SelectionKey key) {
        SocketChannel channel = (SocketChannel) key.channel();
        Watcher watcher = (Watcher) key.attachment();
        try {
            if (key.isConnectable() && channel.finishConnect()) {
                channel.write(ByteBuffer.wrap(request));
                key.interestOps(SelectionKey.OP_READ);
            } else if (key.isReadable()) {
                read(channel, watcher);
            }
        } catch (IOException _) {
            lost++;
            open.remove(watcher);
            arrived -= watcher.events.latest() < 0 ? 0 : 1;
            close(channel);
        }
    }

    private void read(SocketChannel channel, Watcher watcher) throws IOException {
        buffer.clear();
        if (channel.read(buffer) < 0) {
            throw new IOException("the stream ended");
        }
        long now = System.nanoTime();
        boolean isFirst = watcher.events.latest() < 0;
        watcher.events.read(buffer.flip());
        arrived += isFirst && watcher.events.latest() >= 0 ? 1 : 0;
        for (; watcher.seen < watcher.events.latest(); watcher.seen++) {
            delays.recordValue((now - sentAt.get(watcher.seen + 1)) / 1_000);
        }
    }

    private static void close(Channel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // Harmless: the channel is not used again.
        }
    }

    private static void requireBefore(long end) {
        if (System.nanoTime() - end >= 0) {
            throw new IllegalStateException("the streams took longer than " + LIMIT);
        }
    }
}
