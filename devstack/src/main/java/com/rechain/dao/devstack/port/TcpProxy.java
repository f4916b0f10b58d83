package com.rechain.dao.devstack.port;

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

/** A TCP proxy for tests that can delay, block or redirect traffic. */
public final class TcpProxy implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int BUFFER = 64 * 1_024;

    private final ServerSocket listener;
    private final String host;
    private final Duration delay;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private volatile int target;
    private volatile CountDownLatch unblocked = new CountDownLatch(0);

    private TcpProxy(int port, String host, int target, Duration delay) throws IOException {
        this.listener = new ServerSocket(port, 256, InetAddress.ofLiteral(LOOPBACK));
        this.host = host;
        this.target = target;
        this.delay = delay;
    }

    /** Listens on a free port and forwards to {@code target} after {@code delay}. */
    public static TcpProxy to(int target, Duration delay) throws IOException {
        TcpProxy proxy = new TcpProxy(0, LOOPBACK, target, delay);
        Thread.ofVirtual().start(proxy::accept);
        return proxy;
    }

    /**
     * Runs as a process, which a test can kill or pause in place of a server that it cannot stop.
     *
     * @param arguments the port to open, the server's host, and its port
     */
    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(arguments[0]);
        new TcpProxy(port, arguments[1], Integer.parseInt(arguments[2]), Duration.ZERO).accept();
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Sends new connections to another port. */
    public void redirect(int port) {
        target = port;
    }

    /** Holds back all traffic, even connection closes, like a network that drops packets. */
    public void block() {
        unblocked = new CountDownLatch(1);
    }

    /** Delivers the traffic that was held back, as TCP retransmission would. */
    public void unblock() {
        unblocked.countDown();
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
                connect(track(listener.accept()));
            } catch (IOException _) {
                // The listener was closed, or the client gave up.
            }
        }
    }

    /** If the target cannot be reached, the client's connection is closed. */
    private void connect(Socket client) throws IOException {
        try {
            Socket server = track(new Socket(host, target));
            Thread.ofVirtual().start(() -> pass(client, server));
            Thread.ofVirtual().start(() -> pass(server, client));
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private Socket track(Socket socket) throws IOException {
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
                unblocked.await();
                if (delay.isPositive()) {
                    Thread.sleep(delay);
                }
                out.write(buffer, 0, read);
            }
            unblocked.await();
        } catch (IOException _) {
            // The connection has ended.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(from);
            open.remove(to);
        }
    }
}
