package com.rechain.dao.gateway.support;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A connection on which a test controls every byte. */
public final class RawClient implements AutoCloseable {
    private final Socket socket = new Socket();

    public RawClient(int port) throws IOException {
        this(port, Duration.ofSeconds(5));
    }

    /**
     * @param patience how long a read may take
     */
    public RawClient(int port, Duration patience) throws IOException {
        socket.connect(new InetSocketAddress("127.0.0.1", port), 2_000);
        socket.setSoTimeout((int) patience.toMillis());
        socket.setTcpNoDelay(true);
    }

    public RawClient send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
        socket.getOutputStream().flush();
        return this;
    }

    /** Reads until the gateway closes the connection; fails if it stays open. */
    public String readToEnd() throws IOException {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(received);
        } catch (SocketTimeoutException e) {
            throw new AssertionError("still open after: " + received, e);
        } catch (SocketException _) {
            // A reset closes the connection too.
        }
        return received.toString(StandardCharsets.ISO_8859_1);
    }

    /** Reads up to and including {@code end}. */
    public String readUntil(String end) throws IOException {
        StringBuilder received = new StringBuilder();
        while (received.indexOf(end) < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new AssertionError("closed after: " + received);
            }
            received.append((char) next);
        }
        return received.toString();
    }

    /** Reads one byte, or the end of the connection. */
    public void awaitByte() throws IOException {
        var _ = socket.getInputStream().read();
    }

    /** Ends the connection by a TCP reset. */
    public void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
