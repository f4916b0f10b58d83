package com.rechain.dao.edge.local;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.edge.local.CountingOrigin.Response;
import com.rechain.dao.platform.http.CacheControlValues;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalEdgeIT extends LocalEdgeFixture {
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
        origin.respond(
                proposal,
                Response.of("old", CacheControlValues.FOR_EVERYONE).with("ETag", "\"1\""));
        assertThat(get(proposal).body()).isEqualTo("old");
        CountDownLatch slow = new CountDownLatch(1);
        origin.respond(
                proposal,
                Response.of("new", CacheControlValues.FOR_EVERYONE)
                        .with("ETag", "\"2\"")
                        .after(slow));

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
        origin.respond(
                proposal,
                Response.of("same", CacheControlValues.FOR_EVERYONE).with("ETag", "\"1\""));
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
        assertThat(CacheControlValues.FOR_EVERYONE).contains("stale-if-error=300");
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
        origin.respond(proposal + "?limit=1", Response.of("one", CacheControlValues.FOR_EVERYONE));
        origin.respond(proposal + "?limit=2", Response.of("two", CacheControlValues.FOR_EVERYONE));

        assertThat(get(proposal + "?limit=1").body()).isEqualTo("one");
        assertThat(get(proposal + "?limit=2").body()).isEqualTo("two");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {CacheControlValues.FOR_THE_CALLER, CacheControlValues.NO_STORE, "no-store"})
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
        origin.respond(proposal, Response.of("open", CacheControlValues.FOR_EVERYONE));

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
}
