package com.rechain.dao.perf.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenLoopTest {
    private final AtomicInteger seen = new AtomicInteger();
    private final Set<Integer> callers = ConcurrentHashMap.newKeySet();
    private HttpServer server;
    private OpenLoop load;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/",
                exchange -> {
                    callers.add(exchange.getRemoteAddress().getPort());
                    int status = seen.incrementAndGet() % 10 == 0 ? 503 : 200;
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        server.start();
        load = new OpenLoop(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }

    private static void stall(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < end) {
            Thread.onSpinWait();
        }
    }

    @AfterEach
    void stopServer() {
        load.close();
        server.stop(0);
    }

    @Test
    void clientsOfAClosedLoopGoOnUntilTheEndAndEveryResponseCounts() {
        URI target = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        LoadResult warmUp = load.run(100, Duration.ofMillis(10), _ -> PlannedRequest.get("/"));

        LoadResult result =
                ClosedLoop.run(target, 3, Duration.ofSeconds(1), _ -> PlannedRequest.get("/"));

        assertThat(result.sent()).isEqualTo(3);
        assertThat(result.succeeded()).isGreaterThan(3);
        assertThat(warmUp.sent() + result.succeeded() + result.failed()).isEqualTo(seen.get());
    }

    @Test
    void aListenerGetsTheBodyAndCanSendAFurtherRequest() {
        server.createContext(
                "/first",
                exchange -> {
                    exchange.sendResponseHeaders(201, 0);
                    exchange.getResponseBody().write("/second".getBytes(US_ASCII));
                    exchange.close();
                });
        server.createContext(
                "/second",
                exchange -> {
                    exchange.sendResponseHeaders(202, -1);
                    exchange.close();
                });
        load.allowLateSends();

        LoadResult result =
                load.run(
                        100,
                        Duration.ofMillis(50),
                        _ ->
                                PlannedRequest.get("/first")
                                        .andThen(first ->
                                                load.sendExtra(PlannedRequest.get(first.body()))));

        assertThat(result.sent()).isEqualTo(5);
        assertThat(result.statuses()).isEqualTo(Map.of(201, 5L, 202, 5L));
    }

    @Test
    void aStreamIsAnsweredWithItsFirstEvent() {
        server.createContext(
                "/stream",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write("data: 1\n\n".getBytes(US_ASCII));
                    exchange.getResponseBody().flush();
                });
        load.watchStreamsFor(Duration.ofMinutes(1));

        LoadResult result =
                load.run(
                        100,
                        Duration.ofMillis(30),
                        _ ->
                                new PlannedRequest(
                                        "GET",
                                        "/stream",
                                        Map.of("Accept", PlannedRequest.EVENTS),
                                        null));

        assertThat(result.statuses()).isEqualTo(Map.of(200, 3L));
        assertThat(load.lost()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "4000, 4130, true",
        "4000, 4300, false",
        "20000, 20500, true",
        "20000, 21000, false"
    })
    void aLoadIsHeldUnlessItsResponsesFallBehind(long sending, long took, boolean isHeld) {
        ResponseStatistics responses = new ResponseStatistics();
        for (int i = 0; i < sending; i++) {
            responses.add(200, 1_000);
        }
        LoadResult result =
                new LoadResult(
                        1_000,
                        sending,
                        sending,
                        Map.of("", responses),
                        Duration.ofMillis(sending),
                        Duration.ofMillis(took),
                        Duration.ZERO);

        assertThat(result.heldRate()).isEqualTo(isHeld);
    }

    @Test
    void everyRequestIsSentAndItsResponseCounted() {
        LoadResult result = load.run(200, Duration.ofSeconds(1), n -> PlannedRequest.get("/" + n));

        assertThat(result.intended()).isEqualTo(200);
        assertThat(result.sent()).isEqualTo(200);
        assertThat(seen).hasValue(200);
        assertThat(result.succeeded()).isEqualTo(180);
        assertThat(result.failed()).isEqualTo(20);
        assertThat(result.latency().getTotalCount()).isEqualTo(200);
    }

    @Test
    void aRunWithFailuresIsNotHeld() {
        LoadResult result = load.run(100, Duration.ofMillis(200), n -> PlannedRequest.get("/" + n));

        assertThat(result.heldRate()).isFalse();
    }

    @Test
    void latencyCountsFromTheTimeTheRequestWasDue() {
        LoadResult result =
                load.run(
                        100,
                        Duration.ofMillis(500),
                        n -> {
                            if (n == 0) {
                                stall(Duration.ofMillis(400));
                            }
                            return PlannedRequest.get("/" + n);
                        });

        assertThat(result.percentileMillis(100)).isGreaterThanOrEqualTo(395);
        assertThat(result.percentileMillis(50)).isGreaterThan(100);
        assertThat(result.sent()).isEqualTo(50);
    }

    @Test
    void aRunThatWasSentTooSlowlyIsInvalid() {
        LoadResult result =
                load.run(
                        1_000,
                        Duration.ofMillis(50),
                        n -> {
                            if (n == 49) {
                                stall(Duration.ofMillis(200));
                            }
                            return PlannedRequest.get("/" + n);
                        });
        LoadResult late =
                load.run(
                        1_000,
                        Duration.ofMillis(50),
                        n -> {
                            stall(Duration.ofMillis(2));
                            return PlannedRequest.get("/" + n);
                        });

        assertThat(result.intended()).isEqualTo(50);
        assertThat(late.wasSentAsPlanned()).isFalse();
    }

    @Test
    void kindsAreCountedSeparatelyAndListenersCalled() {
        List<Integer> heard = new ArrayList<>();

        LoadResult result =
                load.run(
                        100,
                        Duration.ofMillis(200),
                        n ->
                                PlannedRequest.get("/" + n)
                                        .ofKind(n % 4 == 0 ? "rare" : "usual")
                                        .andThen(response -> heard.add(response.status())));

        assertThat(result.kind("rare").latency().getTotalCount()).isEqualTo(5);
        assertThat(result.kind("usual").latency().getTotalCount()).isEqualTo(15);
        assertThat(result.kind("other").statuses()).isEmpty();
        assertThat(heard).hasSize(20).contains(200, 503);
        assertThat(
                        result.kind("usual").latency(503).getTotalCount()
                                + result.kind("rare").latency(503).getTotalCount())
                .isEqualTo(2);
    }

    @Test
    void twoResultsCanBeAdded() {
        LoadResult first = load.run(100, Duration.ofMillis(100), _ -> PlannedRequest.get("/"));
        LoadResult both =
                first.plus(load.run(100, Duration.ofMillis(100), _ -> PlannedRequest.get("/")));

        assertThat(both.sent()).isEqualTo(20);
        assertThat(both.statuses()).isEqualTo(Map.of(200, 18L, 503, 2L));
        assertThat(both.totalDuration()).isGreaterThan(first.totalDuration());
    }

    @Test
    void connectionsAreUsedInTurnAndClosedOnesCounted() {
        load.connect(20);

        LoadResult result = load.run(100, Duration.ofMillis(300), _ -> PlannedRequest.get("/"));

        assertThat(result.sent()).isEqualTo(30);
        assertThat(callers).hasSize(20);
        assertThat(load.lost()).isZero();
        server.stop(0);
        assertThat(load.lost()).isPositive();
    }

    @Test
    void aLargeFileArrivesWhole() {
        byte[] file = new byte[5_000_000];
        new Random(1).nextBytes(file);
        AtomicReference<byte[]> received = new AtomicReference<>();
        server.createContext(
                "/files",
                exchange -> {
                    received.set(exchange.getRequestBody().readAllBytes());
                    exchange.sendResponseHeaders(201, -1);
                    exchange.close();
                });

        LoadResult result =
                load.run(
                        10,
                        Duration.ofMillis(100),
                        _ -> PlannedRequest.upload("/files", "token", "image/jpeg", file));

        assertThat(result.statuses()).containsOnlyKeys(201);
        assertThat(received.get()).isEqualTo(file);
    }

    @Test
    void aConnectionIsNotUsedAgainIfAFileWasRefusedBeforeItsEnd() throws Exception {
        // More than the system keeps for a connection that is not read.
        byte[] file = new byte[20_000_000];
        try (ServerSocket refusing = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
                OpenLoop uploads =
                        new OpenLoop(URI.create("http://127.0.0.1:" + refusing.getLocalPort()))) {
            Future<Socket> client = thread.submit(() -> refuse(refusing));

            LoadResult result =
                    uploads.run(
                            10,
                            Duration.ofMillis(100),
                            _ -> PlannedRequest.upload("/files", "token", "image/jpeg", file));

            assertThat(result.statuses()).containsOnlyKeys(503);
            assertThat(uploads.lost()).isEqualTo(1);
            client.get().close();
        }
    }

    /** Reads nothing but the first byte, and keeps the connection open. */
    private static Socket refuse(ServerSocket server) throws IOException {
        Socket client = server.accept();
        client.getInputStream().read();
        client.getOutputStream()
                .write("HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
        return client;
    }

    @Test
    void withoutAServerTheStatusIsZero() {
        server.stop(0);

        LoadResult result = load.run(50, Duration.ofMillis(200), n -> PlannedRequest.get("/" + n));

        assertThat(result.statuses()).containsOnlyKeys(0);
    }
}
