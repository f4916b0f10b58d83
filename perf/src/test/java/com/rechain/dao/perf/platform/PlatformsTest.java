package com.rechain.dao.perf.platform;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.perf.cli.UsageException;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlatformsTest {
    @TempDir Path root;

    @Test
    void aGatewayThatDoesNotAnswerIsNamed() {
        String url = "http://127.0.0.1:" + Ports.free(1)[0];

        assertThatThrownBy(() -> Platforms.open(root, url, identity()))
                .isInstanceOf(UsageException.class)
                .hasMessage("No gateway answers at " + url + ".");
    }

    @Test
    void anAddressWithoutASchemeIsRefused() throws IOException {
        try (Answering server = new Answering(404)) {
            String address = server.url().replace("http://127.0.0.1", "localhost");

            assertThatThrownBy(() -> Platforms.open(root, address, identity()))
                    .isInstanceOf(UsageException.class)
                    .hasMessage(
                            "--url takes an address such as http://127.0.0.1:8080, not %s.",
                            address);
        }
    }

    @Test
    void anotherServerIsRefused() throws IOException {
        try (Answering server = new Answering(404)) {
            assertThatThrownBy(() -> Platforms.open(root, server.url(), identity()))
                    .isInstanceOf(UsageException.class)
                    .hasMessageContaining("it answers the list of proposals with status 404");
        }
    }

    @Test
    void aRemotePlatformNeedsItsVariables() throws IOException {
        try (Answering server = new Answering(200)) {
            assertThatThrownBy(() -> Platforms.open(root, server.url(), identity()))
                    .isInstanceOf(UsageException.class)
                    .hasMessageContaining("DAO_PERF_DATABASE");
        }
    }

    /** A server that answers every request with the same status. */
    private static final class Answering implements AutoCloseable {
        private final HttpServer server;

        Answering(int status) throws IOException {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext(
                    "/",
                    exchange -> {
                        exchange.sendResponseHeaders(status, -1);
                        exchange.close();
                    });
            server.start();
        }

        String url() {
            return "http://127.0.0.1:" + server.getAddress().getPort();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
