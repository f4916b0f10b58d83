package com.rechain.dao.edge.local;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.edge.local.CountingOrigin.Request;
import com.rechain.dao.edge.local.CountingOrigin.Response;
import com.rechain.dao.platform.http.CacheControlValues;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalEdgeForwardingIT extends LocalEdgeFixture {
    @Test
    void theLongestCodeOfASignInProviderPassesInBothDirections() {
        String code = "code=" + "x".repeat(16_384);
        String path = "/sign-in/callback?" + code;
        origin.respond(
                path,
                Response.of("on", CacheControlValues.NO_STORE)
                        .status(303)
                        .with("Location", "/signing-in#" + code));

        assertThat(get(path).headers().firstValue("Location")).hasValue("/signing-in#" + code);
    }

    @Test
    void aLiveEventIsPassedOnBeforeTheResponseEnds() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        String path = proposal + "/stream";
        origin.respond(
                path,
                Response.of("data: 1\n\n", CacheControlValues.NO_STORE)
                        .with("Content-Type", "text/event-stream")
                        .after(end));

        try (InputStream events = CLIENT.send(request(path), BodyHandlers.ofInputStream()).body()) {
            assertThat(new String(events.readNBytes(9), US_ASCII)).isEqualTo("data: 1\n\n");
            end.countDown();
            assertThat(events.readAllBytes()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"POST,/api/v1/uploads/parts", "PUT,/api/v1/proposals/2", "PATCH,/api/v1/spaces/2"})
    void everyWriteReachesTheOrigin(String method, String path) throws Exception {
        origin.respond(path, Response.of("taken", IMMUTABLE));
        HttpRequest request =
                HttpRequest.newBuilder(edge.at(path))
                        .method(method, BodyPublishers.ofString("content"))
                        .build();

        CLIENT.send(request, BodyHandlers.ofString());
        CLIENT.send(request, BodyHandlers.ofString());

        assertThat(origin.requestsFor(path))
                .extracting(Request::method)
                .containsExactly(method, method);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "DELETE", "POST"})
    void aWriteWithoutAResponseIsNotRetried(String method) throws Exception {
        // nginx would retry only on a connection that has been used before.
        get("/health");
        String path = proposal + "/ballot";
        origin.respond(path, Response.of("", "no-store").status(CountingOrigin.CLOSED));
        HttpRequest request =
                HttpRequest.newBuilder(edge.at(path))
                        .method(method, BodyPublishers.ofString("content"))
                        .build();

        assertThat(CLIENT.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(502);

        assertThat(origin.requestsFor(path)).hasSize(1);
    }

    @Test
    void aPictureThatThePlatformDoesNotHaveComesFromTheBucket() {
        String picture = "/images/" + UUID.randomUUID() + "/640";
        bucket.respond(picture + ".webp", Response.of("of the operator", IMMUTABLE));

        assertThat(imageFor(picture, "image/webp")).isEqualTo("of the operator MISS");
        assertThat(imageFor(picture, "image/webp")).isEqualTo("of the operator HIT");
        assertThat(origin.requestsFor(picture + ".webp")).hasSize(1);
        assertThat(get("/images/none").statusCode()).isEqualTo(404);
    }

    @Test
    void aFileOfTenMegabytesReachesTheGateway() throws Exception {
        String path = "/api/v1/uploads/" + UUID.randomUUID();
        origin.respond(path, Response.of("stored", "no-store"));
        HttpRequest upload =
                HttpRequest.newBuilder(edge.at(path))
                        .method("PATCH", BodyPublishers.ofByteArray(new byte[10 * 1024 * 1024]))
                        .build();

        assertThat(CLIENT.send(upload, BodyHandlers.ofString()).body()).isEqualTo("stored");
    }
}
