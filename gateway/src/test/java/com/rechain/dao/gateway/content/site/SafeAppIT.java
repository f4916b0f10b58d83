package com.rechain.dao.gateway.content.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway's part of running as a Safe App. safe-app.journey.ts has the browser's. */
class SafeAppIT {
    private static final String ORIGIN = "https://safe.example";
    private static final String POLICY = "Content-Security-Policy";
    private static final String CORS = "Access-Control-Allow-Origin";
    private static final String STRICT = "a=b;Path=/;Secure;HttpOnly;SameSite=Strict";

    @AutoClose
    private static final ScriptedService USERS =
            ScriptedService.handling(
                    request -> request.response().putHeader("Set-Cookie", STRICT).end());

    @AutoClose
    private static final GatewayUnderTest ALLOWING =
            GatewayUnderTest.builder()
                    .users(USERS)
                    .set("safe-app.origin", ORIGIN)
                    .set("new-relic.application-id", "1")
                    .set("new-relic.license-key", "key")
                    .start();

    @AutoClose private static final GatewayUnderTest USUAL = GatewayUnderTest.builder().start();

    @Test
    void byDefaultNoSiteMayFrameTheApp() throws Exception {
        HttpResponse<String> page = USUAL.get("/p/1", "Accept", "text/html");

        assertThat(header(page, POLICY)).endsWith("frame-ancestors 'none'");
        assertThat(page.body()).doesNotContain("safe-origin");
        assertThat(USUAL.get("/manifest.json").statusCode()).isEqualTo(404);
    }

    @Test
    void theNamedOriginMayFrameOnlyTheApp() throws Exception {
        HttpResponse<String> page = ALLOWING.get("/p/1", "Accept", "text/html");

        assertThat(header(page, POLICY)).contains("frame-ancestors " + ORIGIN + "; script-src");
        assertThat(header(page, CORS)).isEmpty();
        assertThat(page.body()).contains("<meta id=\"safe-origin\"", "content=\"" + ORIGIN + "\">");
        assertThat(ALLOWING.get("/worker.js").body()).contains(ORIGIN);
        assertThat(header(ALLOWING.get("/docs"), POLICY)).contains("frame-ancestors 'none'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/p/1"})
    void safeReadsTheManifestBelowAnyPage(String page) throws Exception {
        HttpResponse<String> manifest = ALLOWING.get(page + "/manifest.json", "Origin", ORIGIN);

        assertThat(header(manifest, CORS)).isEqualTo(ORIGIN);
        assertThat(manifest.body()).contains("\"name\"", "\"description\"", "\"icons\"");
    }

    @Test
    void cookiesArePartitionedOnlyInAFrame() throws Exception {
        assertThat(cookieFor("x=1; __Host-dao_framed=1"))
                .isEqualTo("a=b;Path=/;HttpOnly; Secure; SameSite=None; Partitioned");
        assertThat(cookieFor("x=__Host-dao_framed=1")).isEqualTo(STRICT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "https://*.example",
                "http://safe.example",
                ORIGIN + "/",
                ORIGIN + " " + ORIGIN
            })
    void anythingButOneOriginIsRefused(String origin) {
        assertThatThrownBy(() -> new SafeWalletEmbedding(origin))
                .hasMessageContaining("safe-app.origin");
    }

    private static String cookieFor(String sent) throws Exception {
        return header(ALLOWING.get("/api/v1/users/1", "Cookie", sent), "Set-Cookie");
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
