package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A gateway with its micro-cache in front of a service that counts its responses. */
final class CachingGateway implements AutoCloseable {
    static final String PATH = "/api/v1/proposals?limit=5";
    static final String LONG = "public, max-age=10, stale-while-revalidate=30, stale-if-error=300";
    static final String SHORT = "public, max-age=1, stale-while-revalidate=30, stale-if-error=300";

    private final AtomicInteger responses = new AtomicInteger();
    private final ScriptedService service =
            ScriptedService.handling(request -> respond(request, LONG));
    private GatewayUnderTest gateway = start();

    ScriptedService service() {
        return service;
    }

    /** The number of responses that the service has sent. */
    AtomicInteger responses() {
        return responses;
    }

    MicroCache cache() {
        return gateway.gateway().cache();
    }

    boolean hasKeys() {
        return gateway.gateway().hasKeys();
    }

    /** Restarts with these settings, given as pairs of name and value. */
    void restart(String... settings) {
        gateway.close();
        gateway = start(settings);
    }

    HttpResponse<String> get(String path, String... headers)
            throws IOException, InterruptedException {
        return gateway.get(path, headers);
    }

    HttpRequest.Builder request(String path) {
        return gateway.request(path);
    }

    HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return gateway.send(request);
    }

    /** Requests {@link #PATH} {@code times} times at once. */
    List<CompletableFuture<HttpResponse<String>>> getConcurrently(int times) {
        List<CompletableFuture<HttpResponse<String>>> received = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            received.add(
                    gateway.http()
                            .sendAsync(
                                    gateway.request(PATH).build(),
                                    HttpResponse.BodyHandlers.ofString()));
        }
        return received;
    }

    /** Responds as the service does; the body contains the number of the response. */
    void respond(HttpServerRequest request, String cacheControl) {
        HttpServerResponse response = request.response();
        if (!cacheControl.isEmpty()) {
            response.putHeader("Cache-Control", cacheControl);
        }
        response.putHeader("Content-Type", "application/json")
                .putHeader("Vary", "Authorization, Freshness-Token")
                .putHeader("Cache-Tag", "proposals,space:1")
                .end("response " + responses.incrementAndGet());
    }

    /** The number of requests that the gateway has not responded to yet. */
    int inFlight() {
        return gateway.gateway().draining().inFlight();
    }

    /** The number of requests with this cache result. */
    double count(String result) {
        return gateway.registry()
                .get("dao.gateway.cache.requests")
                .tag("uri", "/api/v1/proposals")
                .tag("result", result)
                .counter()
                .count();
    }

    static String cacheStatus(HttpResponse<?> response) {
        return response.headers().firstValue("Cache-Status").orElse("");
    }

    @Override
    public void close() {
        gateway.close();
        service.close();
    }

    private GatewayUnderTest start(String... settings) {
        GatewayUnderTest.Builder builder =
                GatewayUnderTest.builder()
                        .users(service)
                        .proposals(service)
                        .set("cache.enabled", "true");
        for (int i = 0; i < settings.length; i += 2) {
            builder.set(settings[i], settings[i + 1]);
        }
        return builder.start();
    }
}
