package com.rechain.dao.test.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A local HTTP server that receives webhooks, keeps them and responds with a chosen status. */
public final class WebhookReceiver implements AutoCloseable {
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final HttpStub stub = HttpStub.start(this::take);
    private volatile int status = 200;

    /** A request that arrived. */
    public record Received(String path, Map<String, List<String>> headers, String body) {
        public String header(String name) {
            return headers.entrySet().stream()
                    .filter(header -> header.getKey().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow()
                    .getValue()
                    .getFirst();
        }
    }

    public List<Received> received() {
        return received;
    }

    /** The URL with the name {@code localhost}, which the tests allow although it is private. */
    public String url() {
        return stub.url().replace("127.0.0.1", "localhost");
    }

    /** The URL with the loopback IP address, which webhooks must not reach. */
    public String privateUrl() {
        return stub.url().replace("localhost", "127.0.0.1");
    }

    /** The JSON of a proposal action that calls this receiver. */
    public Map<String, Object> webhook(String path) {
        return Map.of("kind", "WEBHOOK", "url", url() + path, "headers", Map.of("X-Team", "roof"));
    }

    public void answersWith(int code) {
        status = code;
    }

    @Override
    public void close() {
        stub.close();
    }

    private void take(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        received.add(
                new Received(
                        exchange.getRequestURI().getPath(),
                        Map.copyOf(exchange.getRequestHeaders()),
                        body));
        if (status == 302) {
            exchange.getResponseHeaders().set("Location", stub.url() + "/elsewhere");
        }
        HttpStub.answer(exchange, status, "text/plain", status == 204 ? "" : "thanks");
    }
}
