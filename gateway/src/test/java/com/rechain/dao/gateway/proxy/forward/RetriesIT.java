package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetriesIT extends TwoInstances {
    @Test
    void aRefusedConnectionIsRetriedElsewhereForEveryMethod() throws Exception {
        start();
        one.stop();

        for (int i = 0; i < 6; i++) {
            assertThat(get().body()).isEqualTo("other");
            assertThat(put("{}").body()).isEqualTo("other");
        }
        one.restart();
    }

    @Test
    void aReadIsRetriedElsewhereIfItsConnectionBreaks() throws Exception {
        start();
        one.respondWith(RetriesIT::closeConnection);

        for (int i = 0; i < 4; i++) {
            assertThat(get().body()).isEqualTo("other");
        }
    }

    @Test
    void aWriteIsNotRetriedIfItsConnectionBreaks() throws Exception {
        builder.set("resilience.ejection.failures", "10");
        start();
        one.respondWith(RetriesIT::closeConnection);
        other.respondWith(RetriesIT::closeConnection);

        HttpResponse<String> response = put("{}");

        assertThat(response.statusCode()).isEqualTo(502);
        assertThat(response.body()).contains("\"code\":\"bad-gateway\"");
        assertThat(one.received().size() + other.received().size()).isEqualTo(1);
    }

    @Test
    void aWriteWithAKeyIsRetriedElsewhereUnchanged() throws Exception {
        start();
        one.respondWith(RetriesIT::closeConnection);
        other.respondWith(RetriesIT::echo);

        for (int i = 0; i < 4; i++) {
            HttpResponse<String> response = putWithKey("key-" + i, "{\"choice\":1}");
            assertThat(response.body()).isEqualTo("PUT key-" + i + " {\"choice\":1}");
        }
        assertThat(one.received()).isNotEmpty();
    }

    @Test
    void aWriteWithAKeyIsRetriedElsewhereIfTheInstanceHangs() throws Exception {
        start();
        one.respondWith(_ -> {});
        other.respondWith(RetriesIT::echo);

        for (int i = 0; i < 4; i++) {
            assertThat(putWithKey("key", "{}").body()).isEqualTo("PUT key {}");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "10"})
    void aSlowAttemptIsAwaitedIfNoOtherCanFollow(String retriesLeft) throws Exception {
        builder.set("deadline.attempt", "PT0.1S").set("resilience.retry.reserve", retriesLeft);
        start();
        for (ScriptedService slow : List.of(one, other)) {
            slow.respondWith(request ->
                    GatewayUnderTest.VERTX.setTimer(600, _ -> request.response().end("late")));
        }

        assertThat(putWithKey("key", "{}").body()).isEqualTo("late");
    }

    @Test
    void aPostIsNeverRetried() throws Exception {
        builder.set("resilience.ejection.failures", "10");
        start();
        one.respondWith(RetriesIT::closeConnection);
        other.respondWith(RetriesIT::closeConnection);

        HttpResponse<String> response =
                gateway.send(
                        gateway.request("/api/v1/proposals/1/ballot")
                                .header("Idempotency-Key", "key")
                                .POST(BodyPublishers.ofString("{}")));

        assertThat(response.statusCode()).isEqualTo(502);
        assertThat(one.received().size() + other.received().size()).isEqualTo(1);
    }

    @Test
    void aLargeWriteIsStreamedAndNotRetried() throws Exception {
        builder.set("resilience.ejection.failures", "10");
        start();
        one.respondWith(RetriesIT::closeConnection);
        other.respondWith(RetriesIT::closeConnection);

        assertThat(putWithKey("key", "x".repeat(16 * 1024 + 1)).statusCode()).isEqualTo(502);
        assertThat(one.received().size() + other.received().size()).isEqualTo(1);
    }

    @Test
    void aWriteFailsIfItsBodyDoesNotArrive() throws Exception {
        builder.set("deadline.answer", "PT1S");
        start();
        String head =
                """
                PUT /api/v1/proposals/1/ballot HTTP/1.1\r
                Host: dao\r
                Idempotency-Key: key\r
                Content-Length: 10\r
                \r
                {\
                """;

        try (RawClient client = new RawClient(gateway.port())) {
            assertThat(client.send(head).readToEnd())
                    .startsWith("HTTP/1.1 408")
                    .contains("\"code\":\"request-timeout\"");
        }
        assertThat(one.received()).isEmpty();
        assertThat(other.received()).isEmpty();
    }

    @Test
    void aReadIsRetriedElsewhereIfTheInstanceHangs() throws Exception {
        start();
        one.respondWith(_ -> {});

        for (int i = 0; i < 4; i++) {
            assertThat(get().body()).isEqualTo("other");
        }
    }

    @Test
    void anErrorOfAProxyIsRetriedElsewhereForReads() throws Exception {
        start();
        one.respondWith(request -> request.response().setStatusCode(503).end("<html>"));

        for (int i = 0; i < 4; i++) {
            assertThat(get().body()).isEqualTo("other");
        }
    }

    @Test
    void retriesStayWithinTheirBudget() throws Exception {
        builder.set("resilience.retry.reserve", "1")
                .set("resilience.retry.budget", "0.1")
                .set("resilience.ejection.failures", "1000")
                .set("resilience.breaker.window", "64");
        start();
        one.respondWith(RetriesIT::closeConnection);
        other.respondWith(RetriesIT::closeConnection);

        for (int i = 0; i < 20; i++) {
            assertThat(get().statusCode()).isEqualTo(502);
        }

        double retries =
                gateway.registry()
                        .get("dao.gateway.retries")
                        .tag("service", "voting-service")
                        .counter()
                        .count();
        assertThat(retries).isBetween(1.0, 3.0);
    }

    private HttpResponse<String> putWithKey(String key, String body) throws Exception {
        return gateway.send(
                gateway.request("/api/v1/proposals/1/ballot")
                        .header("Idempotency-Key", key)
                        .PUT(BodyPublishers.ofString(body)));
    }

    private static void echo(HttpServerRequest request) {
        String line = request.method() + " " + request.getHeader("Idempotency-Key") + " ";
        request.body().onSuccess(body -> request.response().end(line + body));
    }

    private static void closeConnection(HttpServerRequest request) {
        request.body().onComplete(_ -> request.connection().close());
    }
}
