package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class FailuresIT extends TwoInstances {
    @Test
    void aWriteThatHangsFailsAtTheDeadline() throws Exception {
        builder.votings(one).set("deadline.answer", "PT1S");
        gateway = builder.start();
        one.respondWith(_ -> {});

        HttpResponse<String> response = put("{}");

        assertThat(response.statusCode()).isEqualTo(504);
        assertThat(response.body()).contains("\"code\":\"gateway-timeout\"");
        assertThat(one.received()).hasSize(1);
    }

    @Test
    void aResponseThatBreaksOffDoesNotLookCompleteInHttp10() throws Exception {
        CompletableFuture<HttpServerRequest> begun = new CompletableFuture<>();
        gateway = builder.votings(one).start();
        one.respondWith(request -> {
            request.response().setChunked(true).write("voter,choice");
            begun.complete(request);
        });
        try (RawClient client = new RawClient(gateway.port())) {
            client.send("GET /api/v1/proposals/1/ballots/export HTTP/1.0\r\n\r\n")
                    .readUntil("voter,choice");

            begun.join().connection().close();

            assertThatExceptionOfType(SocketException.class).isThrownBy(client::awaitByte);
        }
    }

    @Test
    void errorsOfAnInstanceArePassedOn() throws Exception {
        start();
        one.respondWith(request -> request.response().setStatusCode(500).end("own"));
        other.respondWith(request -> request.response().setStatusCode(500).end("own"));

        HttpResponse<String> response = get();

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).isEqualTo("own");
        assertThat(one.received().size() + other.received().size()).isEqualTo(1);
    }

    @Test
    void withoutInstancesTheResponseSaysWhenToRetry() throws Exception {
        start();
        one.stop();
        other.stop();

        HttpResponse<String> response = get();

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
        assertThat(response.body()).contains("\"code\":\"unavailable\"");
        one.restart();
        other.restart();
    }

    @Test
    void requestsAboveTheLimitAreRejectedAtOnce() throws Exception {
        List<HttpServerRequest> waiting = new ArrayList<>();
        builder.votings(one).set("resilience.max-requests", "3");
        gateway = builder.start();
        one.respondWith(waiting::add);
        var first = later();
        var second = later();
        Awaitility.await().until(() -> one.received().size() == 2);

        HttpResponse<String> third = get();

        assertThat(third.statusCode()).isEqualTo(503);
        assertThat(third.headers().firstValue("Retry-After").orElseThrow()).matches("[1-3]");
        assertThat(third.body()).contains("\"code\":\"overloaded\"");
        waiting.forEach(request -> request.response().end("at last"));
        assertThat(first.get().statusCode()).isEqualTo(200);
        assertThat(second.get().statusCode()).isEqualTo(200);
        one.respondWith(request -> request.response().end("room"));
        assertThat(get().body()).isEqualTo("room");
    }

    @Test
    void anIncompleteResponseDoesNotLookComplete() throws Exception {
        builder.votings(one);
        gateway = builder.start();
        one.respondWith(request -> {
            request.response().setChunked(true).write("half");
            GatewayUnderTest.VERTX.setTimer(50, _ -> request.connection().close());
        });

        try (RawClient client = new RawClient(gateway.port())) {
            String response =
                    client.send("GET " + GET + " HTTP/1.1\r\nHost: a\r\n\r\n").readToEnd();

            assertThat(response).contains("half").doesNotContain("0\r\n\r\n");
        }
    }

    @Test
    void aResponseThatIsNotHttpIsABadGateway() throws Exception {
        builder.votings(one);
        gateway = builder.start();
        one.respondWith(request ->
                request.toNetSocket()
                        .onFailure(_ -> request.connection().close())
                        .onSuccess(socket -> socket.end()));

        assertThat(get().statusCode()).isEqualTo(502);
    }

    @Test
    void aDisconnectedCallerNoLongerCountsTowardsTheLimit() throws Exception {
        CompletableFuture<Void> freed = new CompletableFuture<>();
        builder.votings(one);
        gateway = builder.start();
        one.respondWith(request -> request.response().closeHandler(_ -> freed.complete(null)));

        try (RawClient client = new RawClient(gateway.port())) {
            client.send("GET " + GET + " HTTP/1.1\r\nHost: a\r\n\r\n");
            Awaitility.await().until(() -> one.received().size() == 1);
        }

        assertThat(freed).succeedsWithin(Duration.ofSeconds(5));
        Awaitility.await().until(() -> inFlight() == 0);
        assertThat(gateway.gateway().draining().inFlight()).isZero();
    }

    @Test
    void disconnectedCallersAreNotFailuresOfTheInstance() throws Exception {
        // After a pause, the event loop finds disconnects and responses together. It then writes
        // responses to closed connections that Vert.x still considers open.
        List<HttpServerRequest> waiting = new CopyOnWriteArrayList<>();
        gateway = builder.votings(one).start();
        one.respondWith(waiting::add);
        List<RawClient> callers = callAtOnce(64);
        Awaitility.await().until(() -> waiting.size() == callers.size());

        CountDownLatch release = GatewayUnderTest.blockEventLoops();
        try {
            for (RawClient caller : callers) {
                caller.close();
            }
            for (HttpServerRequest request : waiting) {
                GatewayUnderTest.await(request.response().end("too late"));
            }
        } finally {
            release.countDown();
        }
        Awaitility.await().until(() -> inFlight() == 0);

        assertThat(brokenAttempts()).isZero();
        one.respondWith(request -> request.response().end("still here"));
        assertThat(get().body()).isEqualTo("still here");
    }

    private List<RawClient> callAtOnce(int callers) throws IOException {
        List<RawClient> all = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            all.add(
                    new RawClient(gateway.port())
                            .send("GET " + GET + " HTTP/1.1\r\nHost: a\r\n\r\n"));
        }
        return all;
    }

    private long brokenAttempts() {
        return gateway.registry()
                .get("dao.gateway.attempts")
                .tag("service", Service.VOTING.label())
                .tag("result", "broken")
                .timer()
                .count();
    }

    private int inFlight() {
        return gateway.gateway().upstreams().of(Service.VOTING).instances().getFirst().inFlight();
    }

    private CompletableFuture<HttpResponse<String>> later() {
        return gateway.http()
                .sendAsync(gateway.request(GET).build(), HttpResponse.BodyHandlers.ofString());
    }
}
