package com.rechain.dao.gateway.admission.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.Tokens;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An invalid token must not prevent access to public routes: browsers send it with every request.
 */
class IgnoredTokensIT {
    private static final String CHALLENGE = "Bearer realm=\"rechain-dao\", error=\"invalid_token\"";
    private static final String EXPIRED =
            "Bearer " + Tokens.TRUSTED.signed(c -> c.setExpirationTime(Tokens.in(-60)), _ -> {});

    @AutoClose
    private static final ScriptedService SERVICE = ScriptedService.responding(200, "inside");

    @AutoClose
    private static final GatewayUnderTest GATEWAY =
            GatewayUnderTest.builder()
                    .users(SERVICE)
                    .proposals(SERVICE)
                    .set("cache.enabled", "true")
                    .start();

    @BeforeAll
    static void awaitKeys() {
        Awaitility.await().until(GATEWAY.gateway()::hasKeys);
    }

    @BeforeEach
    void clear() {
        SERVICE.respondWith(request -> request.response().end("inside"));
        SERVICE.received().clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"login", "refresh", "logout", "register"})
    void signingInAndOutWorksWithAnExpiredToken(String what) throws Exception {
        HttpResponse<String> response =
                GATEWAY.send(
                        GATEWAY.request("/api/v1/auth/" + what)
                                .headers("Authorization", EXPIRED, "Cookie", "dao_refresh=x")
                                .POST(BodyPublishers.ofString("{}")));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(SERVICE.received().getLast().all("Authorization")).isEmpty();
        assertThat(SERVICE.received().getLast().header("Cookie")).isEqualTo("dao_refresh=x");
    }

    @Test
    void withAnInvalidTokenCallersGetThePublicResponse() throws Exception {
        SERVICE.respondWith(request ->
                request.response()
                        .putHeader("Cache-Control", "public, max-age=0, s-maxage=10")
                        .end("for everyone"));

        List<String> kinds = List.of(EXPIRED, "Bearer x", "Basic YTpi");
        for (String authorization : kinds) {
            assertThat(get("/api/v1/proposals", authorization).body()).isEqualTo("for everyone");
        }

        assertThat(SERVICE.received()).hasSize(1);
        assertThat(GATEWAY.get("/api/v1/proposals").headers().firstValue("WWW-Authenticate"))
                .isEmpty();
    }

    @Test
    void a404SaysThatTheTokenWasInvalid() throws Exception {
        SERVICE.respondWith(request -> request.response().setStatusCode(404).end());

        assertThat(challenge("/api/v1/proposals/1", EXPIRED)).containsExactly(CHALLENGE);
        assertThat(challenge("/api/v1/proposals/1", "Bearer " + Tokens.TRUSTED.good())).isEmpty();
    }

    @Test
    void whereATokenIsNeededTheResponseSaysWhatIsWrongWithIt() throws Exception {
        HttpResponse<String> response = get("/api/v1/users/me", EXPIRED);

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.body()).contains("The access token has expired");
        assertThat(SERVICE.received()).isEmpty();
    }

    private static List<String> challenge(String path, String authorization) throws Exception {
        return get(path, authorization).headers().allValues("WWW-Authenticate");
    }

    private static HttpResponse<String> get(String path, String authorization) throws Exception {
        return GATEWAY.get(path, "Authorization", authorization);
    }
}
