package com.rechain.dao.perf.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A connection of the load generator. It sends one request at a time. */
final class Connection {
    /** The most bytes written at once, so that a large file does not delay other requests. */
    private static final int MAX_WRITE_BYTES = 128 * 1024;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final ResponseParser parser = new ResponseParser();
    private @Nullable ByteBuffer unsent;
    private @Nullable DueRequest due;
    private boolean watching;

    /** Starts to connect. Requests sent before it is connected are written afterwards. */
    Connection(Selector selector, InetSocketAddress target) throws IOException {
        channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        boolean connected = channel.connect(target);
        key =
                channel.register(
                        selector, connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, this);
    }

    boolean isIdle() {
        return due == null;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    boolean connected() {
        return channel.isConnected();
    }

    /** Whether this connection carries an event stream whose first event has arrived. */
    boolean watching() {
        return watching;
    }

    /** Returns and clears the request that waits for a response. */
    @Nullable DueRequest takeDue() {
        DueRequest waiting = due;
        due = null;
        return waiting;
    }

    void send(DueRequest request, byte[] bytes) throws IOException {
        due = request;
        if (request.request().listener() != null) {
            parser.keepBody();
        }
        unsent = ByteBuffer.wrap(bytes);
        if (channel.isConnected()) {
            write();
        }
    }

    /** Continues connecting and writing. */
    void proceed() throws IOException {
        if (key.isConnectable() && channel.finishConnect()) {
            key.interestOps(SelectionKey.OP_READ);
        }
        if (channel.isConnected() && unsent != null) {
            write();
        }
    }

    boolean readable() {
        return key.isReadable();
    }

    /**
     * Reads the bytes that have arrived.
     *
     * @return the response once it is complete, or once a stream has its first event; otherwise
     *     null
     * @throws IOException when the connection was closed
     */
    @Nullable Response read(ByteBuffer buffer) throws IOException {
        buffer.clear();
        if (channel.read(buffer) < 0) {
            throw new IOException("the connection was closed");
        }
        buffer.flip();
        if (watching || !buffer.hasRemaining()) {
            return null;
        }
        if (!parser.take(buffer)) {
            watching = due != null && due.request().isStream() && parser.hasChunk();
            return watching ? new Response(parser.status(), "", "") : null;
        }
        boolean listening = due != null && due.request().listener() != null;
        Response response =
                new Response(parser.status(), listening ? parser.head() : "", parser.body());
        // If the server answered before the body was fully sent, the connection is unusable.
        if (parser.closes() || unsent != null) {
            close();
        }
        parser.reset();
        return response;
    }

    void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // Harmless: the connection is not used again.
        }
    }

    private void write() throws IOException {
        ByteBuffer bytes = unsent;
        if (bytes == null) {
            return;
        }
        int next = bytes.position();
        int written =
                channel.write(bytes.slice(next, Math.min(MAX_WRITE_BYTES, bytes.remaining())));
        bytes.position(next + written);
        boolean done = !bytes.hasRemaining();
        key.interestOps(done ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        if (done) {
            unsent = null;
        }
    }
}
