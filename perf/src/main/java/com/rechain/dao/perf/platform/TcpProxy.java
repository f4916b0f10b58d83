package com.rechain.dao.perf.platform;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * Stands between two processes of this machine, and can delay, hold back or redirect their traffic.
 */
public final class TcpProxy implements AutoCloseable {
    private static final int BUFFER = 64 * 1_024;

    private final ServerSocket listener;
    private final Duration delay;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private volatile int target;
    private volatile CountDownLatch passable = new CountDownLatch(0);

    private TcpProxy(ServerSocket listener, int target, Duration delay) {
        this.listener = listener;
        this.target = target;
        this.delay = delay;
    }

    /** Listens on a free port and forwards to {@code target} after {@code delay}. */
    public static TcpProxy to(int target, Duration delay) throws IOException {
        TcpProxy proxy = new TcpProxy(new ServerSocket(0, 256, loopback()), target, delay);
        Thread.ofVirtual().start(proxy::accept);
        return proxy;
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Sends new connections to another port. */
    public void redirect(int port) {
        target = port;
    }

    /** Passes nothing, not even the end of a connection, as a network that drops all packets. */
    public void block() {
        passable = new CountDownLatch(1);
    }

    /** Delivers what was held back, as TCP does by sending it again. */
    public void unblock() {
        passable.countDown();
    }

    @Override
    public void close() throws IOException {
        unblock();
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(keep(listener.accept()));
            } catch (IOException _) {
                // The listener was closed, or the client gave up.
            }
        }
    }

    /** If the target cannot be reached, the client's connection is closed. */
    private void connect(Socket near) throws IOException {
        try {
            Socket far = keep(new Socket(loopback(), target));
            Thread.ofVirtual().start(() -> pass(near, far));
            Thread.ofVirtual().start(() -> pass(far, near));
        } catch (IOException e) {
            near.close();
            throw e;
        }
    }

    private Socket keep(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        open.add(socket);
        return socket;
    }

    private void pass(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER];
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                passable.await();
                if (delay.isPositive()) {
                    Thread.sleep(delay);
                }
                out.write(buffer, 0, read);
            }
            passable.await();
        } catch (IOException _) {
            // The connection has ended.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(from);
            open.remove(to);
        }
    }

    private static InetAddress loopback() {
        return InetAddress.ofLiteral("127.0.0.1");
    }
}
