package com.rechain.dao.edge.local;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.edge.local.CountingOrigin.Request;
import com.rechain.dao.edge.local.CountingOrigin.Response;
import com.rechain.dao.platform.http.Caching;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalEdgeIT {
    private static final String IMMUTABLE = "public, max-age=31536000, immutable";
    private static final String PICTURE = "public, max-age=31536000, s-maxage=86400, immutable";
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir static Path folder;
    private static CountingOrigin origin;
    private static CountingOrigin bucket;
    private static Nginx edge;

    /** A path that no other test uses. */
    private final String proposal = "/api/v1/proposals/" + UUID.randomUUID();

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
            origin.close();
            bucket.close();
        }
    }

    @Test
    void anAssetIsFetchedOnce() {
        String path = "/assets/app-" + UUID.randomUUID() + ".js";
        bucket.respond(path, Response.of("code", IMMUTABLE));

        HttpResponse<String> first = get(path);
        HttpResponse<String> second = get(path, "Cookie", "a=b", "Authorization", "Bearer x");

        assertThat(cache(first)).isEqualTo("MISS");
        assertThat(cache(second)).isEqualTo("HIT");
        assertThat(second.body()).isEqualTo("code");
        assertThat(second.headers().firstValue("Cache-Control")).contains(IMMUTABLE);
        assertThat(bucket.requestsFor(path)).hasSize(1);
    }

    @Test
    void aMissingAssetIsNotCached() {
        String path = "/assets/app-" + UUID.randomUUID() + ".js";
        get(path);

        assertThat(get(path).statusCode()).isEqualTo(404);
        assertThat(bucket.requestsFor(path)).hasSize(2);
    }

    @Test
    void aPageIsRevalidatedByItsEntityTag() {
        bucket.respond("/index.html", Response.of("one", "no-cache").with("ETag", "\"1\""));
        assertThat(get("/proposals/17").body()).isEqualTo("one");

        HttpResponse<String> same = get("/proposals/17", "If-None-Match", "\"1\"");
        bucket.respond("/index.html", Response.of("two", "no-cache").with("ETag", "\"2\""));
        HttpResponse<String> changed = get("/proposals/17", "If-None-Match", "\"1\"");

        assertThat(same.statusCode()).isEqualTo(304);
        assertThat(changed.statusCode()).isEqualTo(200);
        assertThat(changed.body()).isEqualTo("two");
        assertThat(changed.headers().firstValue("Cache-Control")).contains("no-cache");
    }

    @Test
    void concurrentRequestsShareOneRequestToTheOrigin() {
        int many = 20;
        CountDownLatch allAreHere = new CountDownLatch(1);
        // Fresh for an hour, so that it is not stale when the waiting requests continue.
        origin.respond(proposal, Response.of("open", "public, max-age=3600").after(allAreHere));

        List<CompletableFuture<HttpResponse<String>>> responses =
                IntStream.range(0, many)
                        .mapToObj(i -> CLIENT.sendAsync(request(proposal), BodyHandlers.ofString()))
                        .toList();
        await().atMost(8, SECONDS).until(() -> openConnections() > many);
        allAreHere.countDown();

        assertThat(responses).allSatisfy(one -> assertThat(one.join().body()).isEqualTo("open"));
        assertThat(origin.requestsFor(proposal)).hasSize(1);
    }

    @Test
    void aStaleResponseIsSentWhileANewOneIsFetched() {
        origin.respond(proposal, Response.of("old", Caching.FOR_EVERYONE).with("ETag", "\"1\""));
        assertThat(get(proposal).body()).isEqualTo("old");
        CountDownLatch slow = new CountDownLatch(1);
        origin.respond(
                proposal,
                Response.of("new", Caching.FOR_EVERYONE).with("ETag", "\"2\"").after(slow));

        HttpResponse<String> stale =
                await().until(() -> get(proposal), response -> cache(response).equals("STALE"));

        assertThat(stale.body()).isEqualTo("old");
        await().until(() -> origin.requestsFor(proposal).size() == 2);
        assertThat(get(proposal).body()).isEqualTo("old");
        slow.countDown();
        await().until(() -> get(proposal).body().equals("new"));
    }

    @Test
    void anUnchangedResponseIsRevalidatedByItsEntityTag() {
        origin.respond(proposal, Response.of("same", Caching.FOR_EVERYONE).with("ETag", "\"1\""));
        get(proposal);

        await().until(() -> get(proposal), response -> cache(response).equals("STALE"));

        await().until(() -> origin.requestsFor(proposal).size() == 2);
        assertThat(origin.requestsFor(proposal).getLast().header("If-none-match"))
                .isEqualTo("\"1\"");
        await().until(() -> get(proposal), response -> cache(response).equals("HIT"));
    }

    @Test
    void aStaleResponseIsSentDuringAnOutage() {
        String briefly = "public, max-age=1, stale-if-error=300";
        assertThat(Caching.FOR_EVERYONE).contains("stale-if-error=300");
        origin.respond(proposal, Response.of("old", briefly));
        get(proposal);
        origin.respond(proposal, Response.of("", "no-store").status(CountingOrigin.CLOSED));

        await().until(() -> cache(get(proposal)).equals("STALE"));

        assertThat(get(proposal).statusCode()).isEqualTo(200);
        assertThat(get(proposal).body()).isEqualTo("old");
    }

    @Test
    void signedInCallersBypassTheCache() {
        String forever = "public, max-age=3600";
        origin.respond(proposal, Response.of("hers", forever));
        HttpResponse<String> first = get(proposal, "Authorization", "Bearer ada");
        origin.respond(proposal, Response.of("public", forever));
        HttpResponse<String> anonymous = get(proposal);
        origin.respond(proposal, Response.of("his", forever));
        HttpResponse<String> second = get(proposal, "Authorization", "Bearer charles");

        assertThat(first.body()).isEqualTo("hers");
        assertThat(anonymous.body()).isEqualTo("public");
        assertThat(cache(anonymous)).isEqualTo("MISS");
        assertThat(second.body()).isEqualTo("his");
        assertThat(cache(second)).isEqualTo("BYPASS");
        assertThat(get(proposal).body()).isEqualTo("public");
        assertThat(cache(get(proposal))).isEqualTo("HIT");
    }

    @Test
    void callersReadTheirOwnWrites() {
        origin.respond(proposal, Response.of("before", "public, max-age=3600"));
        get(proposal);
        origin.respond(proposal, Response.of("after", "public, max-age=3600"));

        assertThat(get(proposal, "Freshness-Token", "proposal-service=17").body())
                .isEqualTo("after");
        assertThat(get(proposal).body()).isEqualTo("before");
    }

    @Test
    void theQueryIsPartOfTheKey() {
        origin.respond(proposal + "?limit=1", Response.of("one", Caching.FOR_EVERYONE));
        origin.respond(proposal + "?limit=2", Response.of("two", Caching.FOR_EVERYONE));

        assertThat(get(proposal + "?limit=1").body()).isEqualTo("one");
        assertThat(get(proposal + "?limit=2").body()).isEqualTo("two");
    }

    @ParameterizedTest
    @ValueSource(strings = {Caching.FOR_THE_CALLER, Caching.NO_STORE, "no-store"})
    void onlyPublicResponsesAreCached(String cacheControl) {
        origin.respond(proposal, Response.of("mine", cacheControl));

        assertThat(cache(get(proposal))).isEqualTo("MISS");
        assertThat(cache(get(proposal))).isEqualTo("MISS");
        assertThat(origin.requestsFor(proposal)).hasSize(2);
    }

    @Test
    void aResponseWithoutCacheControlIsNotCached() {
        origin.respond(proposal, new Response(200, "?", Map.of(), new CountDownLatch(0)));

        get(proposal);

        assertThat(cache(get(proposal))).isEqualTo("MISS");
    }

    @Test
    void aResponseWithACookieIsNotCached() {
        origin.respond(
                proposal,
                Response.of("signed in", "public, max-age=3600").with("Set-Cookie", "a=b"));
        get(proposal);

        assertThat(cache(get(proposal))).isEqualTo("MISS");
        assertThat(origin.requestsFor(proposal)).hasSize(2);
    }

    @Test
    void noCookieReachesTheOriginOnCachedPaths() {
        origin.respond(proposal, Response.of("open", Caching.FOR_EVERYONE));

        get(proposal, "Cookie", "session=1");

        assertThat(origin.requestsFor(proposal))
                .extracting(request -> request.header("Cookie"))
                .containsOnlyNulls()
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/auth/sessions",
                "/api/v1/users/me",
                "/api/v1/users/me/x.css",
                "/api/v1/proposals/1/ballot",
                "/api/v1/proposals/1/ballot/x.js",
                "/api/v1/proposals/1/stream",
                "/api/v1/meetings/1/floor/stream",
                "/api/v1/spaces/1/weights",
                "/api/v1/uploads",
                "/api/v1/uploads/1",
                "/api/v1/proposals/1/ballots/export",
                "/api/v1/proposals/1/ballots/export/checksum",
                "/api/v1/proposals/1/result/export",
                "/api/v1/proposals/calendar?spaceId=1",
                "/api/v1/proposals/calendar/ab",
                "/api/v1/invitation-links/ab",
                "/invitation-links/ab",
                "/api/v1/links/ab",
                "/api/v1/notifications",
                "/api/v1/notifications/preferences",
                "/api/v1/operator/audit-log",
                "/links/ab",
                "/sign-in/callback",
                "/unsubscribe/ab",
                "/files/ab?until=1&signature=c",
                "/health"
            })
    void privatePathsAndUploadsAreNeverCached(String path) {
        origin.respond(path, Response.of("private", IMMUTABLE));

        get(path);
        HttpResponse<String> second = get(path, "Cookie", "session=1");

        assertThat(second.headers().firstValue("X-Cache")).isEmpty();
        assertThat(origin.requestsFor(path))
                .extracting(request -> request.header("Cookie"))
                .containsExactly(null, "session=1");
    }

    @Test
    void theLongestCodeOfASignInProviderPassesInBothDirections() {
        String code = "code=" + "x".repeat(16_384);
        String path = "/sign-in/callback?" + code;
        origin.respond(
                path,
                Response.of("on", Caching.NO_STORE)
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
                Response.of("data: 1\n\n", Caching.NO_STORE)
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
    void aPictureHasTwoSeparateVariants() {
        String picture = "/images/" + UUID.randomUUID() + "-400";
        for (String format : List.of("webp", "jpeg")) {
            origin.respond(picture + "." + format, Response.of(format, PICTURE));
        }

        for (String cache : List.of("MISS", "HIT")) {
            assertThat(imageFor(picture, "image/webp,*/*")).isEqualTo("webp " + cache);
            assertThat(imageFor(picture, "*/*")).isEqualTo("jpeg " + cache);
        }
        // Another spelling of the header selects the same variant.
        assertThat(imageFor(picture, "image/avif,IMAGE/WEBP;q=0.8")).isEqualTo("webp HIT");
        assertThat(imageFor(picture, "image/avif,image/webp;q=0")).isEqualTo("jpeg HIT");
        HttpResponse<String> response = get(picture, "Accept", "image/webp");
        assertThat(response.headers().firstValue("Vary")).contains("Accept");
        assertThat(response.headers().firstValue("Cache-Control")).contains(PICTURE);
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

    private String imageFor(String path, String accept) {
        HttpResponse<String> response = get(path, "Accept", accept);
        return response.body() + " " + cache(response);
    }

    private static String cache(HttpResponse<String> response) {
        return response.headers().firstValue("X-Cache").orElse("none");
    }

    private static int openConnections() {
        Matcher status =
                Pattern.compile("Active connections: (\\d+)").matcher(get("/nginx-status").body());
        assertThat(status.find()).isTrue();
        return Integer.parseInt(status.group(1));
    }

    private static HttpResponse<String> get(String path, String... headers) {
        try {
            return CLIENT.send(request(path, headers), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpRequest request(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(edge.at(path));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return request.build();
    }
}
