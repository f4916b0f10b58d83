package com.rechain.dao.gateway.content.cache;

import static com.rechain.dao.gateway.content.cache.CachingGateway.LONG;
import static com.rechain.dao.gateway.content.cache.CachingGateway.PATH;
import static com.rechain.dao.gateway.content.cache.CachingGateway.cacheStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.ScriptedService;
import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Several requests for the same missing response share one fetch. */
class CollapsedMissesIT {
    private final CachingGateway gateway = new CachingGateway();
    private final ScriptedService service = gateway.service();
    private final AtomicInteger responses = gateway.responses();

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void theServiceGetsOneRequest() throws Exception {
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);
        List<CompletableFuture<HttpResponse<String>>> received = gateway.getConcurrently(50);
        await().until(() -> !held.isEmpty());
        await().until(() -> gateway.inFlight() == 50);

        held.forEach(request -> gateway.respond(request, LONG));

        assertThat(received).allSatisfy(a -> assertThat(a.join().body()).isEqualTo("response 1"));
        assertThat(held).hasSize(1);
        assertThat(gateway.count("collapsed")).isEqualTo(49);
        assertThat(gateway.count("miss")).isEqualTo(1);
    }

    @Test
    void aPrivateResponseIsFetchedForEachCaller() throws Exception {
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);
        List<CompletableFuture<HttpResponse<String>>> received = gateway.getConcurrently(10);
        await().until(() -> held.size() == 1 && gateway.inFlight() == 10);

        service.respondWith(request -> gateway.respond(request, "private, no-cache"));
        held.forEach(request -> gateway.respond(request, "private, no-cache"));

        assertThat(received.stream().map(a -> a.join().body()).distinct()).hasSize(10);
        assertThat(responses).hasValue(10);
        // The next requests do not wait for each other either.
        assertThat(cacheStatus(gateway.get(PATH))).contains("unshareable");
    }

    @Test
    void theOthersGetTheResponseIfTheFirstCallerDisconnects() throws Exception {
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);
        CompletableFuture<HttpResponse<String>> first = gateway.getConcurrently(1).getFirst();
        await().until(() -> held.size() == 1);
        CompletableFuture<HttpResponse<String>> second = gateway.getConcurrently(1).getFirst();
        await().until(() -> gateway.inFlight() == 2);

        first.cancel(true);
        await().until(() -> gateway.inFlight() == 1);
        held.forEach(request -> gateway.respond(request, LONG));

        assertThat(second.join().body()).isEqualTo("response 1");
        assertThat(held).hasSize(1);
    }

    @Test
    void theFetchIsCancelledWhenAllCallersHaveDisconnected() throws Exception {
        AtomicInteger gone = new AtomicInteger();
        service.respondWith(
                request -> request.response().closeHandler(_ -> gone.incrementAndGet()));
        List<CompletableFuture<HttpResponse<String>>> received = gateway.getConcurrently(3);
        await().until(() -> gateway.inFlight() == 3 && !service.received().isEmpty());

        received.get(0).cancel(true);
        received.get(1).cancel(true);
        await().until(() -> gateway.inFlight() == 1);
        assertThat(gone).hasValue(0);
        received.get(2).cancel(true);

        await().until(() -> gone.get() == 1);
        service.respondWith(request -> gateway.respond(request, LONG));
        assertThat(gateway.get(PATH).body()).isEqualTo("response 1");
    }

    @Test
    void callersWaitNoLongerThanConfigured() throws Exception {
        gateway.restart("cache.patience", "PT1S");
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);

        List<CompletableFuture<HttpResponse<String>>> received =
                new ArrayList<>(gateway.getConcurrently(1));
        await().until(() -> held.size() == 1);
        received.addAll(gateway.getConcurrently(2));

        await().until(() -> held.size() == 3);
        held.forEach(request -> gateway.respond(request, LONG));
        assertThat(received).allSatisfy(a -> assertThat(a.join().statusCode()).isEqualTo(200));
        assertThat(gateway.count("impatient")).isEqualTo(2);
    }
}
