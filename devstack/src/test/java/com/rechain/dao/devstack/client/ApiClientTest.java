package com.rechain.dao.devstack.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApiClientTest {
    private final AtomicInteger requests = new AtomicInteger();
    private final List<String> keys = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void startRefusingOnce() throws IOException {
        server = serverAt(0);
    }

    private HttpServer serverAt(int port) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext(
                "/",
                exchange -> {
                    keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                    int status = requests.incrementAndGet() == 1 ? 503 : 200;
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        server.start();
        return server;
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void retriesAfter503() {
        assertThat(client().withAttempts(2).get("/").status()).isEqualTo(200);
        assertThat(requests).hasValue(2);
    }

    @Test
    void sendsChangesAgainUnderTheSameKey() {
        client().withAttempts(2).post("/", Map.of());

        assertThat(keys).hasSize(2).doesNotContainNull();
        assertThat(keys.getFirst()).isEqualTo(keys.getLast());
    }

    @Test
    void triesAgainWithoutAResponse() throws IOException {
        int port = server.getAddress().getPort();
        server.stop(0);
        ApiClient client = ApiClient.of(URI.create("http://127.0.0.1:" + port)).withAttempts(20);
        CompletableFuture<Integer> status =
                CompletableFuture.supplyAsync(() -> client.get("/").status());
        requests.set(1);

        server = serverAt(port);

        assertThat(status.join()).isEqualTo(200);
    }

    @Test
    void doesNotRetryByDefault() {
        assertThat(client().get("/").status()).isEqualTo(503);
        assertThat(requests).hasValue(1);
    }

    @Test
    void updatesAgainIfTheFirstAttemptWasStoredButTimedOut() {
        AtomicInteger version = new AtomicInteger(1);
        server.createContext("/space", exchange -> answerWithVersions(exchange, version));

        Reply reply = client().withAttempts(3).update("PATCH", "/space", _ -> Map.of());

        assertThat(reply.status()).isEqualTo(200);
        assertThat(version).hasValue(3);
    }

    /** Stores changes of the current version, and responds to the first one with 504. */
    private static void answerWithVersions(HttpExchange exchange, AtomicInteger version)
            throws IOException {
        String tag = "\"" + version + "\"";
        int status = 200;
        if (exchange.getRequestMethod().equals("PATCH")) {
            if (!tag.equals(exchange.getRequestHeaders().getFirst("If-Match"))) {
                status = 412;
            } else if (version.incrementAndGet() == 2) {
                status = 504;
            }
        }
        exchange.getResponseHeaders().set("ETag", tag);
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    private ApiClient client() {
        return ApiClient.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }
}
