package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.ScriptedService.Received;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UploadsIT {
    private static final int LARGEST = 10 * 1024 * 1024;
    private static final String BEGINNING =
            "POST /api/v1/uploads?name=a.jpg HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\nab";

    private final ScriptedService one = ScriptedService.handling(UploadsIT::countBytes);
    private final ScriptedService other = ScriptedService.handling(UploadsIT::countBytes);
    private final GatewayUnderTest.Builder builder =
            GatewayUnderTest.builder()
                    .set("balance.media-service", "ROUND_ROBIN")
                    .set("resilience.slow-start", "PT0S")
                    .set("resilience.ejection.failures", "100");
    private GatewayUnderTest gateway;

    @AfterEach
    void stop() {
        gateway.close();
        one.close();
        other.close();
    }

    @Test
    void aFileArrivesUnchanged() throws Exception {
        gateway = builder.medias(one).start();
        byte[] file = new byte[LARGEST];
        new Random(1).nextBytes(file);

        HttpResponse<String> response =
                gateway.send(
                        gateway.request("/api/v1/uploads?spaceId=1&name=caf%C3%A9.jpg")
                                .header("Content-Type", "image/jpeg")
                                .POST(BodyPublishers.ofByteArray(file)));

        assertThat(response.body()).isEqualTo(String.valueOf(LARGEST));
        Received received = one.received().getFirst();
        assertThat(received.uri()).isEqualTo("/api/v1/uploads?spaceId=1&name=caf%C3%A9.jpg");
        assertThat(received.header("Content-Type")).isEqualTo("image/jpeg");
        assertThat(received.body().getBytes()).isEqualTo(file);
    }

    @Test
    void aLargerFileIsRefusedWithAndWithoutALength() throws Exception {
        gateway = builder.medias(one).set("limits.upload-body", "1000").start();
        byte[] file = new byte[1001];

        HttpResponse<String> known = post(BodyPublishers.ofByteArray(file));
        HttpResponse<String> unknown =
                post(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(file)));

        assertThat(known.statusCode()).isEqualTo(413);
        assertThat(known.body()).contains("\"code\":\"payload-too-large\"", "1000 bytes");
        assertThat(unknown.statusCode()).isEqualTo(413);
    }

    @Test
    void anUploadIsContinuedWithItsOwnHeaders() throws Exception {
        gateway = builder.medias(one).start();
        one.respondWith(request ->
                request.response()
                        .setStatusCode(201)
                        .putHeader("Location", "/api/v1/uploads/1")
                        .putHeader("Upload-Offset", "3")
                        .end());

        HttpResponse<String> response =
                gateway.send(
                        gateway.request("/api/v1/uploads/1")
                                .header("Upload-Offset", "0")
                                .header("Upload-Complete", "?0")
                                .header("Content-Type", "application/partial-upload")
                                .method("PATCH", BodyPublishers.ofString("abc")));

        assertThat(one.received().getFirst().header("Upload-Offset")).isEqualTo("0");
        assertThat(one.received().getFirst().header("Upload-Complete")).isEqualTo("?0");
        assertThat(response.headers().firstValue("Location")).hasValue("/api/v1/uploads/1");
        assertThat(response.headers().firstValue("Upload-Offset")).hasValue("3");
    }

    @Test
    void aSlowLineHasMoreTimeThanOtherRequests() throws Exception {
        gateway = builder.medias(one).proposals(other).set("deadline.answer", "PT0.2S").start();
        other.respondWith(_ -> {});

        try (RawClient phone = new RawClient(gateway.port())) {
            phone.send(BEGINNING);
            // This takes as long as other requests may take.
            assertThat(gateway.get("/api/v1/proposals").statusCode()).isEqualTo(504);

            assertThat(phone.send("cd").readUntil("\r\n\r\n4")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void anUploadThatPausesForTooLongIsEnded() throws Exception {
        gateway = builder.medias(one).set("deadline.upload-pause", "PT0.2S").start();

        try (RawClient phone = new RawClient(gateway.port())) {
            assertThat(phone.send(BEGINNING).readToEnd())
                    .startsWith("HTTP/1.1 408")
                    .contains("\"code\":\"request-timeout\"");
        }
        assertThat(attempts("slow")).isZero();
    }

    @Test
    void theResponseMustBeginSoonAfterTheLastPart() throws Exception {
        gateway = builder.medias(one).set("deadline.upload-answer", "PT0.2S").start();
        one.respondWith(_ -> {});

        HttpResponse<String> response = post(BodyPublishers.ofString("abcd"));

        assertThat(response.statusCode()).isEqualTo(504);
        assertThat(attempts("slow")).isEqualTo(1);
    }

    @Test
    void aFileIsSentAgainOnlyIfNothingOfItWasSent() throws Exception {
        gateway = builder.medias(one, other).start();
        one.stop();
        for (int i = 0; i < 4; i++) {
            assertThat(post(BodyPublishers.ofString("abcd")).body()).isEqualTo("4");
        }
        one.restart();
        int before = other.received().size();
        one.respondWith(UploadsIT::closeConnection);
        other.respondWith(UploadsIT::closeConnection);

        assertThat(post(BodyPublishers.ofString("abcd")).statusCode()).isEqualTo(502);

        assertThat(one.received().size() + other.received().size()).isEqualTo(before + 1);
    }

    @Test
    void uploadsAtTheirLimitLeaveRoomForPictures() throws Exception {
        Queue<HttpServerRequest> begun = new ConcurrentLinkedQueue<>();
        gateway = builder.medias(one).set("resilience.max-uploads", "1").start();
        one.respondWith(begun::add);

        try (RawClient phone = new RawClient(gateway.port())) {
            phone.send(BEGINNING);
            await().until(() -> begun.size() == 1);
            one.respondWith(request -> request.response().end("picture"));

            HttpResponse<String> second = post(BodyPublishers.ofString("abcd"));

            assertThat(second.statusCode()).isEqualTo(503);
            assertThat(second.headers().firstValue("Retry-After")).isPresent();
            assertThat(gateway.get("/images/abc").body()).isEqualTo("picture");
            assertThat(
                            gateway.registry()
                                    .get("dao.gateway.uploads")
                                    .tag("service", "media-service")
                                    .gauge()
                                    .value())
                    .isEqualTo(1);
        }
    }

    private HttpResponse<String> post(HttpRequest.BodyPublisher body) throws Exception {
        return gateway.send(gateway.request("/api/v1/uploads?name=a.jpg").POST(body));
    }

    private long attempts(String result) {
        return gateway.registry()
                .get("dao.gateway.attempts")
                .tag("service", "media-service")
                .tag("result", result)
                .timer()
                .count();
    }

    private static void countBytes(HttpServerRequest request) {
        request.body().onSuccess(body -> request.response().end(String.valueOf(body.length())));
    }

    private static void closeConnection(HttpServerRequest request) {
        request.body().onComplete(_ -> request.connection().close());
    }
}
