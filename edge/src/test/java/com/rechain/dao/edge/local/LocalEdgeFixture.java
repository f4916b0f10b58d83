package com.rechain.dao.edge.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs nginx in front of two origins that count their requests. */
abstract class LocalEdgeFixture {
    static final String IMMUTABLE = "public, max-age=31536000, immutable";
    static final String PICTURE = "public, max-age=31536000, s-maxage=86400, immutable";
    static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir static Path folder;
    static CountingOrigin origin;
    static CountingOrigin bucket;
    static Nginx edge;

    /** A path that no other test uses. */
    final String proposal = "/api/v1/proposals/" + UUID.randomUUID();

    /** Before each test, because the reports do not say why a whole class has given up. */
    @BeforeEach
    void startOnce() throws IOException {
        Optional<Path> program = Nginx.program();
        assumeTrue(program.isPresent(), "needs nginx: apt-get install nginx-light");
        if (edge == null) {
            origin = new CountingOrigin();
            bucket = new CountingOrigin();
            edge = Nginx.start(program.orElseThrow(), folder, origin.port(), bucket.port());
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (edge != null) {
            edge.close();
            edge = null;
            origin.close();
            bucket.close();
        }
    }

    String imageFor(String path, String accept) {
        HttpResponse<String> response = get(path, "Accept", accept);
        return response.body() + " " + cache(response);
    }

    static String cache(HttpResponse<String> response) {
        return response.headers().firstValue("X-Cache").orElse("none");
    }

    static int openConnections() {
        Matcher status =
                Pattern.compile("Active connections: (\\d+)").matcher(get("/nginx-status").body());
        assertThat(status.find()).isTrue();
        return Integer.parseInt(status.group(1));
    }

    static HttpResponse<String> get(String path, String... headers) {
        try {
            return CLIENT.send(request(path, headers), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static HttpRequest request(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(edge.at(path));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return request.build();
    }
}
