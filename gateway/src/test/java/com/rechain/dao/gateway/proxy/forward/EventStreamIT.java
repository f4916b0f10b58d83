package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Live events on their way through the gateway. */
class EventStreamIT {
    private static final String REQUEST =
            "GET /api/v1/proposals/1/stream HTTP/1.1\r\nHost: a\r\nAccept-Encoding: br, gzip\r\n\r\n";

    private final CompletableFuture<HttpServerResponse> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private final ScriptedService votings =
            ScriptedService.handling(request -> {
                HttpServerResponse response = request.response().setChunked(true);
                response.putHeader("Content-Type", "text/event-stream;charset=UTF-8");
                response.putHeader("Cache-Control", "private, no-store");
                response.closeHandler(_ -> left.complete(null));
                response.write("data: 1\n\n");
                opened.complete(response);
            });
    private GatewayUnderTest gateway;
    private boolean isStopped;

    @BeforeEach
    void start() {
        gateway = GatewayUnderTest.builder().votings(votings).set("cache.enabled", "true").start();
    }

    @AfterEach
    void tidy() {
        if (!isStopped) {
            gateway.close();
        }
        votings.close();
    }

    @Test
    void eachEventIsPassedOnAsItComes() throws Exception {
        try (RawClient client = new RawClient(gateway.port())) {
            String head = client.send(REQUEST).readUntil("data: 1\n\n");
            assertThat(head)
                    .containsIgnoringCase("content-type: text/event-stream")
                    .containsIgnoringCase("cache-control: private, no-store")
                    .doesNotContainIgnoringCase("content-encoding");

            opened.get().write("data: 2\n\n");
            assertThat(client.readUntil("data: 2\n\n")).isNotEmpty();

            opened.get().end("data: 3\n\n");
            // The last chunk is empty.
            assertThat(client.readUntil("0\r\n\r\n")).contains("data: 3\n\n");
        }
    }

    @Test
    void theServiceLearnsAtOnceThatTheCallerHasGone() throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            client.send(REQUEST).readUntil("data: 1\n\n");
        }

        assertThat(left).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void aGatewayThatStopsEndsTheStreamAndTellsWhenToComeBack() throws IOException {
        try (RawClient client = new RawClient(gateway.port())) {
            client.send(REQUEST).readUntil("data: 1\n\n");

            stop();

            assertThat(client.readToEnd())
                    .containsPattern("retry: \\d{3,4}\n\n")
                    .endsWith("0\r\n\r\n");
        }
        assertThat(left).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void halfAnEventGetsNoOtherTextBeforeTheEnd() throws Exception {
        try (RawClient client = new RawClient(gateway.port())) {
            client.send(REQUEST).readUntil("data: 1\n\n");
            opened.get().write("data: half");
            client.readUntil("data: half");

            stop();

            assertThat(client.readToEnd()).doesNotContain("retry").endsWith("0\r\n\r\n");
        }
    }

    @Test
    void aLostServiceDoesNotLookLikeTheEndOfTheStream() throws Exception {
        try (RawClient client = new RawClient(gateway.port())) {
            client.send(REQUEST).readUntil("data: 1\n\n");

            opened.get().reset();

            assertThat(client.readToEnd()).doesNotContain("0\r\n\r\n");
        }
    }

    private void stop() {
        isStopped = true;
        gateway.close();
    }
}
