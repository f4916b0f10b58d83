package com.rechain.dao.devstack.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.ApiClient;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DemoPicturesTest {
    private static final List<String> BODY =
            List.of("Four places.", "![A map of them](harbour-map.png)", "Rank them.");

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private int status = 201;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    requests.add(exchange.getRequestURI().toString());
                    exchange.getRequestBody().readAllBytes();
                    byte[] answer =
                            "{\"key\": \"k\", \"address\": \"/images/k\"}"
                                    .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(status, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void textsGetTheAddressesOfUploadedPictures() {
        assertThat(new DemoPictures("7").uploadAndLink(BODY, client()))
                .containsExactly("Four places.", "![A map of them](/images/k)", "Rank them.");
        assertThat(requests).containsExactly("/api/v1/uploads?spaceId=7&name=harbour-map.png");
    }

    @Test
    void withoutMediaServiceTheDemoHasNoPictures() {
        status = 404;
        DemoPictures pictures = new DemoPictures("7");

        assertThat(pictures.uploadAndLink(BODY, client()))
                .containsExactly("Four places.", "Rank them.");
        assertThat(pictures.uploadDrawing("harbour-logo.png", client())).isEmpty();
        assertThat(requests).hasSize(1);
    }

    private ApiClient client() {
        return ApiClient.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }
}
