package com.rechain.dao.devstack.chain;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Mines blocks on demand, when the platform asks for the finalized block. Anvil keeps a copy of the
 * whole state for each block, so mining on a timer would soon fill the memory or evict the states
 * that earlier votes are checked against.
 */
final class MiningProxy implements AutoCloseable {

    private final LocalChain chain;
    private final HttpServer server;
    private LocalChain.@Nullable Block lastMined;

    MiningProxy(LocalChain chain, InetSocketAddress address) {
        this.chain = chain;
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::forward);
        // The server's thread inherits the daemon flag, so it does not keep the JVM alive.
        Thread.ofVirtual().start(server::start);
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            if (new String(request, StandardCharsets.UTF_8).contains("\"finalized\"")) {
                advance();
            }
            byte[] answer = chain.exchange(request);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private synchronized void advance() {
        long now = Instant.now().getEpochSecond();
        if (chain.latest().time().getEpochSecond() < now) {
            // Passes the timestamp explicitly, because anvil's clock can be a second behind.
            chain.rpc("evm_mine", now);
        }
        if (!chain.latest().equals(lastMined)) {
            chain.finalizeAll();
            lastMined = chain.latest();
        }
    }
}
