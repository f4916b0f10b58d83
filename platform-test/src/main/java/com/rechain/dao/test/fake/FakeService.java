package com.rechain.dao.test.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part that all fake services share: routing, the internal secret, personal data and faults.
 */
public class FakeService implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Reply NOT_FOUND = problem(404, "not-found");
    static final Reply UNAVAILABLE = problem(503, "unavailable");

    private final Map<Pattern, Route> routes = new ConcurrentHashMap<>();
    private final AtomicInteger hangUps = new AtomicInteger();
    private final String secret;
    private final HttpStub http;
    private volatile boolean unavailable;
    private volatile boolean breakingOff;

    /** Answers with a {@link Reply}, with JSON as a string, or with a value to write as JSON. */
    interface Route {
        Object answer(FakeRequest request) throws IOException;
    }

    record Reply(int status, String body) {}

    /** Starts the server. Its export of personal data contains {@code part} and the path. */
    FakeService(String part, String secret) {
        this.secret = secret;
        on(
                "GET /(internal/v1/people/*/data)",
                request -> Map.of("from", part, "path", request.part(1)));
        http = HttpStub.start(this::handle);
    }

    public String url() {
        return http.url();
    }

    /** Simulates an outage: from now on it answers 503, except for the key set. */
    public void startOutage() {
        unavailable = true;
    }

    /** Closes the connections of the next GET requests without a response, like stale ones. */
    public void hangUp(int times) {
        hangUps.set(times);
    }

    /** From now on, cuts each response off before its body is complete. */
    public void truncateResponses() {
        breakingOff = true;
    }

    /** Ends all faults. */
    public void clearFaults() {
        unavailable = false;
        breakingOff = false;
        hangUps.set(0);
    }

    @Override
    public void close() {
        http.close();
    }

    /**
     * Adds a route: a regular expression of method and path, where {@code *} captures a segment.
     */
    final void on(String pattern, Route route) {
        routes.put(Pattern.compile(pattern.replace("*", "([^/]+)")), route);
    }

    static Reply problem(int status, String code) {
        return new Reply(
                status,
                "{\"type\":\"urn:rechain-dao:problem:%s\",\"status\":%d,\"code\":\"%s\"}"
                        .formatted(code, status, code));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            if (method.equals("HEAD")) {
                exchange.sendResponseHeaders(reply("GET", exchange).status(), -1);
            } else if (breakingOff) {
                exchange.sendResponseHeaders(200, 1_000_000);
                exchange.getResponseBody().write("{\"from\":".getBytes(UTF_8));
            } else if (!method.equals("GET") || hangUps.getAndDecrement() <= 0) {
                Reply reply = reply(method, exchange);
                String type =
                        reply.status() < 400 ? "application/json" : "application/problem+json";
                HttpStub.answer(exchange, reply.status(), type, reply.body());
            }
        }
    }

    private Reply reply(String method, HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (unavailable && !path.startsWith("/.well-known/")) {
            return UNAVAILABLE;
        }
        if (path.startsWith("/internal/")
                && !secret.equals(exchange.getRequestHeaders().getFirst("Dao-Internal-Secret"))) {
            return NOT_FOUND;
        }
        return switch (route(method + " " + path, exchange)) {
            case Reply reply -> reply;
            case String json -> new Reply(200, json);
            case Object value -> new Reply(200, JSON.writeValueAsString(value));
        };
    }

    private Object route(String target, HttpExchange exchange) throws IOException {
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        for (Map.Entry<Pattern, Route> route : routes.entrySet()) {
            Matcher match = route.getKey().matcher(target);
            if (match.matches()) {
                return route.getValue().answer(new FakeRequest(match, query, body));
            }
        }
        return NOT_FOUND;
    }
}
