package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which requests are rejected if a service is overloaded. */
class SheddingIT {
    private static final String EXPORT = "/api/v1/proposals/1/ballots";
    private static final String LIST = "/api/v1/proposals/1/tally";
    private static final String VOTE = "/api/v1/proposals/1/ballot";

    private final Queue<HttpServerRequest> waiting = new ConcurrentLinkedQueue<>();
    private final ScriptedService service = ScriptedService.handling(waiting::add);
    private final List<CompletableFuture<HttpResponse<String>>> responses = new ArrayList<>();
    private GatewayUnderTest gateway;

    @AfterEach
    void stop() {
        gateway.close();
        service.close();
    }

    @Test
    void exportsAreRejectedFirstAndVotesLast() throws Exception {
        start("10");

        // Of ten concurrent requests, six may be exports, eight exports or lists, and all votes.
        occupy(EXPORT, 6);
        assertRejected(EXPORT);
        occupy(LIST, 2);
        assertRejected(LIST);
        assertRejected(EXPORT);
        vote(9);
        vote(10);

        HttpResponse<String> eleventh = gateway.send(ballot());
        assertThat(eleventh.statusCode()).isEqualTo(503);
        assertThat(eleventh.body()).contains("\"code\":\"overloaded\"");
        waiting.forEach(request -> request.response().end("done"));
        assertThat(responses).allSatisfy(a -> assertThat(a.join().statusCode()).isEqualTo(200));
        assertThat(shed("export")).isEqualTo(2);
        assertThat(shed("list")).isEqualTo(1);
        assertThat(shed("vote")).isEqualTo(1);
    }

    @Test
    void aStreamIsARequestUntilItsResponseBegins() throws Exception {
        start("10");
        String stream = "/api/v1/proposals/1/stream";

        occupy(stream, 8);
        assertRejected(stream);
        assertRejected(LIST);
        vote(9);
        waiting.forEach(request -> request.response().setChunked(true).write("data: 1\n\n"));

        await().until(() ->
                gateway.gateway().upstreams().of(Service.VOTING).instances().getFirst().inFlight()
                        == 1);
        occupy(stream, 7);
    }

    @Test
    void aSlowServiceGetsFewerRequestsUntilItIsInTimeAgain() {
        start("64");
        int max = limit();
        // Every response is late, and there are always more requests than the limit allows.
        service.respondWith(request ->
                GatewayUnderTest.VERTX.setTimer(700, _ -> request.response().end("late")));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> {
                    getConcurrently(LIST, 100);
                    return limit() < max / 2;
                });
        service.respondWith(request ->
                GatewayUnderTest.VERTX.setTimer(5, _ -> request.response().end("in time")));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> {
                    getConcurrently(LIST, 100);
                    return limit() > max / 2;
                });
    }

    private void start(String max) {
        gateway =
                GatewayUnderTest.builder()
                        .votings(service)
                        .set("resilience.max-requests", max)
                        .set("resilience.overload.in-time", "PT0.5S")
                        .set("resilience.overload.window", "PT0.01S")
                        .set("resilience.overload.loop-delay", "PT10S")
                        .start();
    }

    private void occupy(String path, int times) {
        int before = waiting.size();
        for (int i = 0; i < times; i++) {
            responses.add(later(gateway.request(path)));
        }
        await().until(() -> waiting.size() == before + times);
    }

    private void vote(int expected) {
        responses.add(later(ballot()));
        await().until(() -> waiting.size() == expected);
    }

    private void getConcurrently(String path, int times) {
        List<CompletableFuture<HttpResponse<String>>> pending = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            pending.add(later(gateway.request(path)));
        }
        pending.forEach(CompletableFuture::join);
    }

    private void assertRejected(String path) throws Exception {
        HttpResponse<String> response = gateway.get(path);

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
        assertThat(response.headers().firstValue("Retry-After").orElseThrow()).matches("[1-3]");
        assertThat(response.body()).contains("\"code\":\"overloaded\"");
    }

    private HttpRequest.Builder ballot() {
        return gateway.request(VOTE).PUT(BodyPublishers.ofString("{\"choice\":1}"));
    }

    private CompletableFuture<HttpResponse<String>> later(HttpRequest.Builder request) {
        return gateway.http().sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private int limit() {
        return (int)
                gateway.registry()
                        .get("dao.gateway.limit")
                        .tag("service", "voting-service")
                        .gauge()
                        .value();
    }

    private double shed(String priority) {
        return gateway.registry()
                .get("dao.gateway.shed")
                .tag("service", "voting-service")
                .tag("priority", priority)
                .tag("where", "service")
                .counter()
                .count();
    }
}
