package com.rechain.dao.platform.security.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndedSessionsClientTest {
    private static final Instant AS_OF = Instant.parse("2026-01-01T00:00:00.123456Z");
    private static final UUID SESSION = UUID.fromString("0193a4c8-6f1e-7cc3-98c4-dc0c0c07398f");

    private volatile int status = 200;
    private volatile String body =
            "{\"asOf\":\"%s\",\"keepSeconds\":660,\"sessions\":[\"%s\"]}".formatted(AS_OF, SESSION);
    private volatile String asked = "";
    private volatile boolean hangs;
    private HttpServer server;
    private EndedSessionsClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        client = new EndedSessionsClient(() -> address, "between us", false);
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @Test
    void sendsTheInternalSecretToUserService() throws Exception {
        assertThat(client.endedSince(null))
                .isEqualTo(new EndedSessionsUpdate(AS_OF, 660, List.of(SESSION)));
        assertThat(asked).isEqualTo("between us /internal/v1/sessions/ended");

        client.endedSince(AS_OF);

        assertThat(asked)
                .isEqualTo(
                        "between us /internal/v1/sessions/ended?since=2026-01-01T00%3A00%3A00.123456Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "<html>",
                "{\"asOf\":\"now\",\"keepSeconds\":1,\"sessions\":[]}",
                "{\"asOf\":\"2026-01-01T00:00:00Z\",\"keepSeconds\":1,\"sessions\":[\"x\"]}",
                "{\"asOf\":\"2026-01-01T00:00:00Z\",\"keepSeconds\":1,\"sessions\":[1]}"
            })
    void anUnusableAnswerIsAnError(String unusable) {
        body = unusable;

        assertThatThrownBy(() -> client.endedSince(null)).isInstanceOf(IOException.class);
    }

    @Test
    void anErrorStatusIsAnError() {
        status = 404;

        assertThatThrownBy(() -> client.endedSince(null)).isInstanceOf(IOException.class);
    }

    @Test
    void anInstanceThatHangsIsLeftInTimeToAskAnother() {
        hangs = true;

        assertThatThrownBy(() -> client.endedSince(AS_OF)).isInstanceOf(IOException.class);
        assertThat(EndedSessions.REFRESH.plus(EndedSessionsClient.CHANGES_TIMEOUT))
                .isLessThan(Duration.ofSeconds(2));
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (hangs) {
            return;
        }
        asked =
                exchange.getRequestHeaders().getFirst("Dao-Internal-Secret")
                        + " "
                        + exchange.getRequestURI();
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
