package com.rechain.dao.perf.fault;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.port.TcpProxy;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Injects faults into servers with signals, a TCP proxy and Redis commands. */
public final class ServerFaults {
    private static final String STUTTER =
            "trap 'kill -CONT %1$d; exit' TERM; while kill -STOP %1$d; do sleep 0.030; kill -CONT %1$d; sleep 0.015; done";

    private ServerFaults() {}

    /** Kills servers. Closing the result restarts them and waits until they are ready. */
    public static AutoCloseable kill(BackingServer... servers) {
        List.of(servers).forEach(BackingServer::kill);
        return () -> {
            List.of(servers).forEach(BackingServer::start);
            List.of(servers).forEach(BackingServer::awaitReady);
        };
    }

    public static AutoCloseable freeze(BackingServer server) {
        server.pause();
        return server::resume;
    }

    /** Freezes a server for 30 of every 45 ms. */
    public static AutoCloseable stutter(ProcessServer server) throws IOException {
        long pid = server.process().pid();
        Process shell =
                new ProcessBuilder("sh", "-c", STUTTER.formatted(pid))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        return () -> {
            shell.destroy();
            shell.waitFor();
            server.resume();
        };
    }

    /** Blocks all traffic through the proxy. Closing the result delivers what was held back. */
    public static AutoCloseable partition(TcpProxy proxy) {
        proxy.block();
        return proxy::unblock;
    }

    /** Flushes Redis and drops its subscribers, which makes them clear their local caches. */
    public static AutoCloseable emptyCaches(TemporaryPlatform platform) throws IOException {
        sendToRedis(platform, "FLUSHALL");
        sendToRedis(platform, "CLIENT KILL TYPE pubsub");
        return () -> {};
    }

    private static void sendToRedis(TemporaryPlatform platform, String command) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.ofLiteral("127.0.0.1"), platform.backing().redis().port())) {
            socket.setSoTimeout(2_000);
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
            int first = socket.getInputStream().read();
            if (first != '+' && first != ':') {
                throw new IOException("Redis refused " + command);
            }
        }
    }
}
