package com.rechain.dao.tally.chain.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's faults of HTTP and JSON lead to the next node, and show nothing of its URL. */
class NodesTest {

    private final HttpServer server;
    private final List<String> asked = new CopyOnWriteArrayList<>();

    NodesTest() throws IOException {
        // Otherwise each answer waits 40 ms for an acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    502 | SECRET                                           | HTTP status 502
                    307 | SECRET                                           | HTTP status 307
                    200 | SECRET                                           | cannot be read
                    200 | ''                                               | cannot be read
                    200 | {"result":null}                                  | cannot be read
                    200 | {"result":"0x1"} SECRET                          | not valid JSON
                    200 | {"result":"0x5","result":"0x1"}                  | not valid JSON
                    200 | {"id":2,"result":"0x1"}                          | another request
                    200 | {"result":"0xSECRET"}                            | only the digits
                    402 | SECRET                                           | used up the quota
                    200 | {"result":"0x5"}                                 | is on chain 5
                    200 | {"error":{"code":-7,"message":"SECRET"}}         | error -7
                    200 | {"error":{"message":"missing trie node SECRET"}} | archive node
                    """)
    void aFailingNodeIsNamedByItsNumberAndPassedOver(int status, String body, String cause) {
        URI bad = node("/SECRET", answering(status, body));
        URI good = node("/good", answering(200, "{\"result\":\"0x1\"}"));
        try (Nodes alone = new Nodes(1, List.of(bad));
                Nodes both = new Nodes(1, List.of(bad, good))) {
            assertThatThrownBy(() -> alone.call("eth_blockNumber"))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContainingAll("node 1", cause)
                    .hasMessageNotContainingAny("SECRET", "127.0.0.1")
                    .hasNoCause();
            assertThat(both.call("eth_blockNumber").asText()).isEqualTo("0x1");

            asked.clear();
            both.call("eth_blockNumber");
            both.preferNext();
            both.call("eth_blockNumber");
            assertThat(asked).containsExactly("/good", "/SECRET", "/good");
        }
    }

    @Test
    void anAnswerThatNeverEndsMeetsTheDeadline() {
        URI silent =
                node(
                        "/",
                        exchange -> {
                            exchange.sendResponseHeaders(200, 100);
                            exchange.getResponseBody().flush();
                        });
        try (Nodes nodes = new Nodes(1, List.of(silent), Duration.ofMillis(200))) {
            assertThatThrownBy(() -> Blocks.latest(nodes)).hasMessageContaining("in time");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "429, '', RATE_LIMITED, 3",
        "200, Rate limit reached, RATE_LIMITED, 3",
        "502, '', BUSY, 1",
        "401, '', UNREACHABLE, 1",
        "413, '', REFUSED, 1",
        "200, limited to a 5 range, REFUSED, 1"
    })
    void onlyARateLimitRepeatsACall(
            int status, String message, NodeException.Failure kind, int calls) {
        URI url = node("/", answering(status, "{\"error\":{\"message\":\"" + message + "\"}}"));
        try (Nodes nodes = new Nodes(1, List.of(url), Duration.ofSeconds(9))) {
            assertThatThrownBy(() -> Blocks.latest(nodes))
                    .isInstanceOfSatisfying(
                            NodeException.class, e -> assertThat(e.failure()).isEqualTo(kind));
        }
        assertThat(asked).hasSize(calls);
    }

    @Test
    void anAnswerIsBounded() {
        URI wordy =
                node(
                        "/",
                        answering(
                                200,
                                "{\"result\":\"0x1\"}"
                                        + " ".repeat(NodeClient.MAX_RESPONSE_BYTES)));
        try (Nodes nodes = new Nodes(1, List.of(wordy))) {
            assertThatThrownBy(() -> nodes.call("eth_blockNumber"))
                    .hasMessageContaining("too large");
        }
    }

    @Test
    void aPasswordInTheUrlIsSent() {
        URI url =
                node(
                        "/",
                        exchange -> {
                            asked.add(exchange.getRequestHeaders().getFirst("Authorization"));
                            answering(200, "{\"result\":\"0x1\"}").handle(exchange);
                        });
        try (Nodes nodes =
                new Nodes(1, List.of(URI.create(url.toString().replace("//", "//a:b@"))))) {
            nodes.call("eth_blockNumber");
        }
        assertThat(asked).contains("Basic YTpi");
    }

    @Test
    void anUnusableUrlIsNotRepeated() {
        assertThatThrownBy(() -> new Nodes(1, List.of(URI.create("wss:SECRET"))))
                .hasMessageContaining("https://")
                .hasMessageNotContaining("SECRET");
    }

    private URI node(String path, HttpHandler handler) {
        server.createContext(path, handler);
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    }

    private HttpHandler answering(int status, String body) {
        return exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestURI().getPath());
                exchange.getRequestBody().readAllBytes();
                exchange.getResponseHeaders().add("Location", "/good");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        };
    }
}
