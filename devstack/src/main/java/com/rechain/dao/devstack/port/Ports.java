package com.rechain.dao.devstack.port;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Finds free TCP ports of the loopback interface, and checks whether a port is in use. */
public final class Ports {
    private static final int CONNECT_MILLIS = 500;

    /** Exhausted blocks stay claimed, because their ports are still in use. */
    private static final List<PortBlock> CLAIMED = new ArrayList<>();

    private Ports() {}

    /**
     * Returns free ports. Never returns the same port twice, and no other process gets them while
     * this one runs.
     */
    public static synchronized int[] free(int count) {
        return IntStream.range(0, count).map(_ -> next()).toArray();
    }

    private static int next() {
        while (true) {
            if (!CLAIMED.isEmpty()) {
                OptionalInt port = CLAIMED.getLast().next();
                if (port.isPresent()) {
                    return port.getAsInt();
                }
            }
            CLAIMED.add(PortBlock.claim());
        }
    }

    /** Whether a process listens on the port. */
    public static boolean taken(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(loopback(), port));
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /** Whether a connection to the port is accepted. */
    public static boolean answers(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(loopback(), port), CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Throws if the port is in use; the message names the port and {@code server}. */
    public static void requireFree(int port, String server) {
        if (taken(port)) {
            throw new LaunchException(
                    "Port %d, which %s needs, is taken by another program."
                            .formatted(port, server));
        }
    }

    private static InetAddress loopback() {
        return InetAddress.ofLiteral("127.0.0.1");
    }
}
