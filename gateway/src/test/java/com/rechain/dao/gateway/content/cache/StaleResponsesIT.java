package com.rechain.dao.gateway.content.cache;

import static com.rechain.dao.gateway.content.cache.CachingGateway.LONG;
import static com.rechain.dao.gateway.content.cache.CachingGateway.PATH;
import static com.rechain.dao.gateway.content.cache.CachingGateway.SHORT;
import static com.rechain.dao.gateway.content.cache.CachingGateway.cacheStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the micro-cache does with stale and with purged responses. */
class StaleResponsesIT {
    private final CachingGateway gateway = new CachingGateway();
    private final ScriptedService service = gateway.service();
    private final AtomicInteger responses = gateway.responses();

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void aStaleResponseIsSentDuringAFetchIfPurgesAreReceived() throws Exception {
        gateway.cache().setPurgesReceived(true);
        service.respondWith(request -> gateway.respond(request, SHORT));
        gateway.get(PATH);

        // Repeats until a request arrives just after the response has become stale.
        await().untilAsserted(() ->
                assertThat(cacheStatus(gateway.get(PATH))).startsWith("gateway; hit; ttl=-"));
        await().untilAsserted(
                        () -> assertThat(gateway.get(PATH).body()).isNotEqualTo("response 1"));
        assertThat(gateway.count("stale")).isPositive();
    }

    @Test
    void withoutPurgesNoStaleResponseIsSent() throws Exception {
        service.respondWith(request -> gateway.respond(request, SHORT));
        gateway.get(PATH);

        await().untilAsserted(() -> assertThat(gateway.get(PATH).body()).isEqualTo("response 2"));

        assertThat(gateway.count("stale")).isZero();
        assertThat(responses).hasValue(2);
    }

    @Test
    void aStaleResponseIsRevalidatedByItsEntityTag() throws Exception {
        service.respondWith(request -> {
            responses.incrementAndGet();
            boolean known = "\"e1\"".equals(request.getHeader("If-None-Match"));
            HttpServerResponse response = request.response();
            response.putHeader("ETag", "\"e1\"").putHeader("Cache-Control", SHORT);
            response.setStatusCode(known ? 304 : 200).end(known ? "" : "the same");
        });
        gateway.get(PATH);

        await().until(() -> {
            assertThat(gateway.get(PATH).body()).isEqualTo("the same");
            return responses.get() == 3;
        });
    }

    @Test
    void aStaleResponseIsSentInsteadOfAnError() throws Exception {
        service.respondWith(request -> gateway.respond(request, SHORT));
        gateway.get(PATH);
        service.respondWith(request -> request.response().setStatusCode(500).end("broken"));

        await().untilAsserted(() -> {
            HttpResponse<String> response = gateway.get(PATH);
            assertThat(response.body()).isEqualTo("response 1");
            assertThat(cacheStatus(response)).contains("ttl=-");
        });
        service.stop();
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");
        assertThat(gateway.count("stand_in")).isGreaterThanOrEqualTo(2);
        service.restart();
    }

    @Test
    void aPurgedResponseIsNotSentInsteadOfAnError() throws Exception {
        gateway.get(PATH);
        gateway.cache().purge(List.of("proposals"));
        service.respondWith(request -> request.response().setStatusCode(500).end("broken"));

        assertThat(gateway.get(PATH).statusCode()).isEqualTo(500);
    }

    @Test
    void aPurgeTakesEffectAtOnce() throws Exception {
        gateway.get(PATH);

        gateway.cache().purge(List.of("something-else"));
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");
        gateway.cache().purge(List.of("proposals"));
        assertThat(gateway.get(PATH).body()).isEqualTo("response 2");
    }

    @Test
    void afterAPurgeNoRequestGetsAResponseThatWasFetchedBefore() throws Exception {
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);
        CompletableFuture<HttpResponse<String>> before = gateway.getConcurrently(1).getFirst();
        await().until(() -> held.size() == 1);

        gateway.cache().purge(List.of("proposals"));
        CompletableFuture<HttpResponse<String>> after = gateway.getConcurrently(1).getFirst();
        await().until(() -> gateway.inFlight() == 2);
        service.respondWith(request -> gateway.respond(request, LONG));
        held.forEach(request -> gateway.respond(request, LONG));

        assertThat(before.join().statusCode()).isEqualTo(200);
        assertThat(after.join().body()).isEqualTo("response 2");
        assertThat(gateway.get(PATH).body()).isEqualTo("response 2");
    }
}
