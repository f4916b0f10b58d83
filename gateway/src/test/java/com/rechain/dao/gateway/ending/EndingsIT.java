package com.rechain.dao.gateway.ending;

import static com.rechain.dao.gateway.ending.DrawnRequest.one;
import static com.rechain.dao.gateway.support.GatewayUnderTest.VERTX;
import static com.rechain.dao.gateway.support.Tokens.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.TestTls;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Requests end in every way, by caller and by service, and the gateway holds nothing afterwards.
 * {@code -Ddao.seed} draws others.
 */
class EndingsIT {
    private static final long SEED = Long.getLong("dao.seed", 51);
    private static final List<CallerEnding> ENDINGS = List.of(CallerEnding.values());
    private static final List<String> HELD =
            List.of("open.requests", "turns", "in.flight", "streams", "uploads", "cache.fetches");

    private final Random random = new Random(SEED);
    private final List<String> tokens =
            List.of(
                    "",
                    "",
                    "not-a-token",
                    TRUSTED.good(),
                    TRUSTED.good(),
                    TRUSTED.good(),
                    TRUSTED.good());
    private final ScriptedService service =
            ScriptedService.handling(request ->
                    ServiceEnding.valueOf(request.getParam(DrawnRequest.ENDING, "ANSWERS"))
                            .handle(request));
    private final List<AutoCloseable> started = new ArrayList<>(List.of(service));

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : started.reversed()) {
            one.close();
        }
    }

    @Test
    void nothingIsHeldAfterAnyEndOfHttp1() throws Exception {
        GatewayUnderTest gateway = start(impatient());
        List<RawClient> clients = new ArrayList<>();
        List<Callable<Void>> callers = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            Http1Caller caller = drawHttp1();
            RawClient client = new RawClient(gateway.port(), Duration.ofMinutes(1));
            clients.add(client);
            callers.add(() -> {
                caller.run(client);
                return null;
            });
        }
        started.addAll(clients);

        try (ExecutorService threads = Executors.newFixedThreadPool(40)) {
            for (var caller : threads.invokeAll(callers)) {
                caller.get();
            }
        }

        assertNothingIsHeld(gateway, HELD);
        assertThat(statuses(gateway))
                .contains("200", "204", "401", "403", "404", "499", "502", "504");
        for (RawClient client : clients) {
            client.close();
        }
        assertNothingIsHeld(gateway, List.of("connections"));
    }

    @Test
    void nothingIsHeldAfterAnyEndOfHttp2() {
        GatewayUnderTest gateway = start(impatient().tls(TestTls::offerBothVersions));
        List<HttpClient> connections = Stream.generate(EndingsIT::http2).limit(40).toList();
        List<Future<?>> streams = new ArrayList<>();

        for (int i = 0; i < 200; i++) {
            CallerEnding ending = one(random, ENDINGS);
            Http2Caller caller = new Http2Caller(ending, DrawnRequest.draw(random, tokens, ending));
            streams.add(caller.run(one(random, connections), gateway.port()));
        }
        GatewayUnderTest.await(Future.join(streams));

        assertNothingIsHeld(gateway, HELD);
        assertThat(statuses(gateway)).contains("200", "401", "404", "499", "504");
        connections.forEach(HttpClient::close);
        assertNothingIsHeld(gateway, List.of("connections"));
    }

    private Http1Caller drawHttp1() {
        CallerEnding ending = one(random, ENDINGS);
        int pipelined = ending.sendsItsWholeBody() && random.nextInt(4) == 0 ? 3 : 1;
        return new Http1Caller(
                ending,
                one(random, Http1Caller.VERSIONS),
                Stream.generate(() -> DrawnRequest.draw(random, tokens, ending))
                        .limit(pipelined)
                        .toList());
    }

    private static HttpClient http2() {
        return VERTX.createHttpClient(
                new HttpClientOptions()
                        .setSsl(true)
                        .setTrustAll(true)
                        .setVerifyHost(false)
                        .setUseAlpn(true)
                        .setProtocolVersion(HttpVersion.HTTP_2));
    }

    /** Its deadlines are short, and it goes on forwarding to a service that often fails. */
    private GatewayUnderTest.Builder impatient() {
        return GatewayUnderTest.builder()
                .users(service)
                .votings(service)
                .medias(service)
                .set("cache.enabled", "true")
                .set("http.idle-timeout", "PT1H")
                .set("rate-limits.longest-wait", "PT1S")
                .set("deadline.answer", "PT0.5S")
                .set("deadline.upload", "PT0.5S")
                .set("deadline.silence", "PT1S")
                .set("deadline.stream-silence", "PT1S")
                .set("resilience.overload.least", "1024")
                .set("resilience.overload.loop-delay", "PT1M")
                .set("resilience.ejection.failures", "1000")
                .set("resilience.breaker.window", "64")
                .set("resilience.breaker.failure-ratio", "1");
    }

    private GatewayUnderTest start(GatewayUnderTest.Builder settings) {
        GatewayUnderTest gateway = settings.start();
        started.add(gateway);
        await().until(gateway.gateway()::hasKeys);
        return gateway;
    }

    private static void assertNothingIsHeld(GatewayUnderTest gateway, List<String> gauges) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(
                                        gauges.stream()
                                                .flatMap(name ->
                                                        gateway
                                                                .registry()
                                                                .get("dao.gateway." + name)
                                                                .gauges()
                                                                .stream()))
                                .allSatisfy(gauge ->
                                        assertThat(gauge.value())
                                                .as("%s, seed %d", gauge.getId(), SEED)
                                                .isZero()));
    }

    private static Stream<String> statuses(GatewayUnderTest gateway) {
        return gateway.registry().get("http.server.requests").timers().stream()
                .map(timer -> timer.getId().getTag("status"));
    }
}
