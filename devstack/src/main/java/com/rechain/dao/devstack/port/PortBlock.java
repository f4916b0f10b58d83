package com.rechain.dao.devstack.port;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A block of consecutive ports, reserved for as long as this process runs. The process listens on
 * the first port, which tells other processes that the block is taken.
 */
final class PortBlock {
    static final int SIZE = 50;

    // Below the ephemeral range, so no outgoing connection takes a port before its server.
    private static final int FIRST = 20_000;
    private static final int COUNT = 200;

    private final ServerSocket claim;
    private int last;

    private PortBlock(ServerSocket claim) {
        this.claim = claim;
        this.last = claim.getLocalPort();
    }

    /** Reserves a free block, starting the search at a random one. */
    static PortBlock claim() {
        int start = ThreadLocalRandom.current().nextInt(COUNT);
        for (int i = 0; i < COUNT; i++) {
            int first = FIRST + (start + i) % COUNT * SIZE;
            try {
                return new PortBlock(listen(first));
            } catch (IOException _) {
                // Another process has reserved this block.
            }
        }
        throw new LaunchException(
                "All ports from %d to %d are in use.".formatted(FIRST, FIRST + COUNT * SIZE - 1));
    }

    /** The next free port. Never returns the same port twice. */
    OptionalInt next() {
        while (last < claim.getLocalPort() + SIZE - 1) {
            last++;
            if (!Ports.taken(last)) {
                return OptionalInt.of(last);
            }
        }
        return OptionalInt.empty();
    }

    private static ServerSocket listen(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
