package com.rechain.dao.gateway.admission.rate;

import static com.rechain.dao.gateway.support.GatewayUnderTest.VERTX;
import static com.rechain.dao.gateway.support.Tokens.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import com.rechain.dao.gateway.support.RedisServers;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.platform.security.AccessTokenVerifier;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.redis.client.Redis;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.embedded.RedisServer;

/** Limits through a gateway. They are so low that nothing comes back while a test runs. */
class RateLimiterIT {
    private static final String HALL = "192.0.2.1";
    private static final String SPACES = "/api/v1/spaces";

    private final ScriptedService service = ScriptedService.responding(201, "stored");
    private final List<AutoCloseable> started = new ArrayList<>(List.of(service));
    private final GatewayUnderTest.Builder builder = builder();
    private final UUID ada = UUID.randomUUID();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : started.reversed()) {
            one.close();
        }
    }

    @Test
    void furtherRequestsOfAnAccountWaitButNotItsBallotOrThoseOfOthers() throws Exception {
        GatewayUnderTest gateway =
                start(
                        builder.set("deadline.answer", "PT2M")
                                .set("rate-limits.longest-wait", "PT2M"));
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(request -> {
            if (request.path().endsWith("/join")) {
                held.add(request);
            } else {
                request.response().setStatusCode(201).end();
            }
        });
        String token = person(ada);
        int most = AccountConcurrencyLimit.MAX_RUNNING + AccountConcurrencyLimit.MAX_WAITING;
        List<Integer> statuses = new CopyOnWriteArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i <= most; i++) {
                var _ =
                        threads.submit(() ->
                                statuses.add(
                                        send(gateway, "POST", SPACES + "/a/join", token, HALL)
                                                .statusCode()));
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            statuses.contains(429)
                                    && held.size() >= AccountConcurrencyLimit.MAX_RUNNING);

            assertThat(vote(gateway, "a")).isEqualTo(201);
            assertThat(found(gateway, 1, TRUSTED.good(), HALL)).containsExactly(201);
            assertThat(held).hasSize(AccountConcurrencyLimit.MAX_RUNNING);

            service.respondWith(request -> request.response().setStatusCode(201).end());
            held.forEach(request -> request.response().setStatusCode(201).end());
        }
        assertThat(statuses).filteredOn(status -> status == 201).hasSize(most);
    }

    @Test
    void aRequestThatWaitsTooLongForItsTurnIsRefusedAndNeverForwarded() throws Exception {
        GatewayUnderTest gateway =
                start(
                        builder.set("deadline.answer", "PT2M")
                                .set("rate-limits.longest-wait", "PT0.1S"));
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);
        HttpRequest.Builder request =
                gateway.request("/api/v1/users/me")
                        .header("Authorization", "Bearer " + person(ada));
        for (int i = 0; i < AccountConcurrencyLimit.MAX_RUNNING; i++) {
            var _ = gateway.http().sendAsync(request.build(), BodyHandlers.discarding());
        }
        await().until(() -> held.size() == AccountConcurrencyLimit.MAX_RUNNING);
        assertThat(turns(gateway, "running")).isEqualTo(AccountConcurrencyLimit.MAX_RUNNING);

        HttpResponse<String> refused = gateway.send(request);

        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.headers().firstValue("RateLimit"))
                .hasValue("\"waiting-per-account\";r=0;t=1");
        assertThat(turns(gateway, "waiting")).isZero();
        held.forEach(one -> one.response().end());
        await().until(() -> turns(gateway, "running") == 0);
        assertThat(held).hasSize(AccountConcurrencyLimit.MAX_RUNNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.0", "HTTP/1.1\r\nConnection: close"})
    void aRequestThatClosesItsConnectionGivesItsTurnBack(String version) throws Exception {
        GatewayUnderTest gateway = start(builder);
        String request =
                "GET /api/v1/users/me %s\r\nHost: a\r\nAuthorization: Bearer %s\r\n\r\n"
                        .formatted(version, person(ada));

        for (int i = 0; i < 3 * AccountConcurrencyLimit.MAX_RUNNING; i++) {
            try (RawClient client = new RawClient(gateway.port())) {
                assertThat(client.send(request).readToEnd()).contains(" 201 ").endsWith("stored");
            }
        }

        await().until(() -> gateway.gateway().draining().inFlight() == 0);
    }

    @Test
    void aRefusalLeavesTheConnectionOpenAfterASmallBody() throws Exception {
        GatewayUnderTest gateway = start(builder);
        found(gateway, 2, person(ada), null);

        HttpResponse<String> refused =
                gateway.send(
                        gateway.request(SPACES)
                                .header("Authorization", "Bearer " + person(ada))
                                .POST(BodyPublishers.ofString("{}")));

        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.headers().firstValue("Connection")).isEmpty();
    }

    @Test
    void aRefusalNamesTheLimitAndDoesNotReachTheService() throws Exception {
        GatewayUnderTest gateway = start(builder);
        assertThat(found(gateway, 2, person(ada), HALL)).containsExactly(201, 201);

        HttpResponse<String> refused = send(gateway, "POST", SPACES, person(ada), "192.0.2.2");

        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.body())
                .contains("\"too-many-requests\"", "spaces-per-account allows 2 requests in 3600");
        String wait = refused.headers().firstValue("Retry-After").orElseThrow();
        assertThat(Integer.parseInt(wait)).isBetween(1_500, 1_800);
        assertThat(refused.headers().firstValue("RateLimit"))
                .hasValue("\"spaces-per-account\";r=0;t=" + wait);
        assertThat(refused.headers().firstValue("RateLimit-Policy"))
                .hasValue("\"spaces-per-account\";q=2;w=3600");
        assertThat(service.received()).hasSize(2);
        assertThat(refusals(gateway, "account")).isEqualTo(1);
        assertThat(found(gateway, 1, TRUSTED.good(), HALL)).containsExactly(201);
        assertThat(send(gateway, "POST", SPACES + "/a/join", person(ada), HALL).statusCode())
                .isEqualTo(201);
    }

    @Test
    void programsHaveLimitsOfTheirOwnAndOneTogether() throws Exception {
        GatewayUnderTest gateway = start(builder);
        for (int i = 0; i < 3; i++) {
            assertThat(found(gateway, 3, program(ada), HALL)).containsExactly(201, 201, 429);
        }

        assertThat(found(gateway, 1, program(ada), HALL)).containsExactly(429);
        assertThat(refusals(gateway, "programs")).isEqualTo(1);
        assertThat(found(gateway, 1, person(ada), HALL)).containsExactly(201);
    }

    @Test
    void aNetworkHasOneLimitForGuestsAndOneForThoseWhoAreSignedIn() throws Exception {
        GatewayUnderTest gateway = start(builder.set("rate-limits.spaces-per-address", "1"));

        assertThat(found(gateway, 2, null, "2001:db8::1")).containsExactly(201, 429);
        assertThat(found(gateway, 1, TRUSTED.good(), "2001:db8::1")).containsExactly(201);
        assertThat(found(gateway, 1, TRUSTED.good(), "2001:db8::2")).containsExactly(429);
        assertThat(found(gateway, 1, TRUSTED.good(), "2001:db8:1::1")).containsExactly(201);
    }

    @Test
    void aFirstBallotIsNeverRefused() throws Exception {
        GatewayUnderTest gateway =
                start(builder.set("rate-limits.ballot-changes-per-address", "1"));
        assertThat(vote(gateway, "a")).isEqualTo(201);
        await().until(() -> vote(gateway, "a") == 429);
        assertThat(vote(gateway, "A")).isEqualTo(429);

        service.respondWith(request -> request.response().setStatusCode(400).end());
        assertThat(vote(gateway, "b")).isEqualTo(400);
        service.respondWith(request -> request.response().setStatusCode(201).end());

        assertThat(vote(gateway, "b")).isEqualTo(201);
    }

    @Test
    void ballotsTakeTurnsAfterManyInvalidOnesAndAValidOneStillGetsThrough() throws Exception {
        GatewayUnderTest gateway =
                start(
                        builder.set("deadline.answer", "PT2M")
                                .set("rate-limits.longest-wait", "PT2M"));
        service.respondWith(request -> request.response().setStatusCode(400).end());
        for (int i = 0; i < FirstBallotTracker.MANY_REFUSALS; i++) {
            assertThat(vote(gateway, "p" + i)).isEqualTo(400);
        }
        Queue<HttpServerRequest> held = new ConcurrentLinkedQueue<>();
        service.respondWith(held::add);
        List<Integer> statuses = new CopyOnWriteArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0;
                    i <= AccountConcurrencyLimit.MAX_RUNNING + AccountConcurrencyLimit.MAX_WAITING;
                    i++) {
                String proposal = "q" + i;
                var _ = threads.submit(() -> statuses.add(vote(gateway, proposal)));
            }
            try {
                await().atMost(Duration.ofMinutes(1))
                        .until(() ->
                                statuses.contains(429)
                                        && held.size() >= AccountConcurrencyLimit.MAX_RUNNING);
                assertThat(held).hasSize(AccountConcurrencyLimit.MAX_RUNNING);
            } finally {
                service.respondWith(request -> request.response().setStatusCode(201).end());
                held.forEach(request -> request.response().setStatusCode(400).end());
            }
        }

        assertThat(vote(gateway, "valid")).isEqualTo(201);
    }

    @Test
    void gatewaysCountTogetherAndGoOnWithoutRedis() throws Exception {
        int port = RedisServers.freePort();
        RedisServer server = RedisServers.start(port);
        started.add(server::stop);
        Redis redis = Redis.createClient(VERTX, "redis://127.0.0.1:" + port);
        started.add(redis::close);
        GatewayUnderTest one = start(builder.redis(redis));
        GatewayUnderTest other = start(builder().redis(redis));

        // A new account for each try: the other gateway may not have subscribed, or heard, yet.
        await().atMost(Duration.ofMinutes(2))
                .until(() -> {
                    String token = TRUSTED.good();
                    found(one, 2, token, null);
                    return found(other, 1, token, null).equals(List.of(429));
                });

        server.stop();
        assertThat(found(one, 3, person(ada), HALL)).containsExactly(201, 201, 429);
        assertThat(found(other, 3, person(ada), HALL)).containsExactly(201, 201, 429);
    }

    private GatewayUnderTest.Builder builder() {
        return GatewayUnderTest.builder()
                .users(service)
                .votings(service)
                .set("forwarded.trusted-proxies", "127.0.0.1")
                .set("rate-limits.spaces-per-account", "2")
                .set("rate-limits.spaces-per-address", "100000");
    }

    private GatewayUnderTest start(GatewayUnderTest.Builder settings) {
        GatewayUnderTest gateway = settings.start();
        started.add(gateway);
        await().until(gateway.gateway()::hasKeys);
        return gateway;
    }

    private int vote(GatewayUnderTest gateway, String proposal) throws Exception {
        String path = "/api/v1/proposals/" + proposal + "/ballot";
        return send(gateway, "PUT", path, person(ada), HALL).statusCode();
    }

    /** Founds spaces, and returns the statuses. */
    private static List<Integer> found(
            GatewayUnderTest gateway, int times, String token, String address) throws Exception {
        List<Integer> statuses = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            statuses.add(send(gateway, "POST", SPACES, token, address).statusCode());
        }
        return statuses;
    }

    private static HttpResponse<String> send(
            GatewayUnderTest gateway, String method, String path, String token, String address)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = gateway.request(path).method(method, BodyPublishers.noBody());
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return gateway.send(address == null ? request : request.header("X-Forwarded-For", address));
    }

    private static double turns(GatewayUnderTest gateway, String state) {
        return gateway.registry().get("dao.gateway.turns").tag("state", state).gauge().value();
    }

    private static double refusals(GatewayUnderTest gateway, String scope) {
        return gateway.registry()
                .get("dao.gateway.rate.limited")
                .tags("kind", "spaces", "scope", scope)
                .counter()
                .count();
    }

    /** The token of a new session. */
    private static String person(UUID account) {
        return TRUSTED.signed(claims -> claims.setSubject(account.toString()), _ -> {});
    }

    /** The token of a new program. */
    private static String program(UUID account) {
        return TRUSTED.signed(
                claims -> {
                    claims.setSubject(account.toString());
                    claims.setAudience(AccessTokenVerifier.PROGRAM_AUDIENCE);
                    claims.setStringClaim(AccessTokenVerifier.SCOPE_CLAIM, "manage");
                },
                _ -> {});
    }
}
