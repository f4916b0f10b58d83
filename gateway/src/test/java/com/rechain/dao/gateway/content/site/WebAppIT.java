package com.rechain.dao.gateway.content.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import java.net.http.HttpResponse;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WebAppIT {
    @AutoClose private static final GatewayUnderTest GATEWAY = GatewayUnderTest.builder().start();
    private static final String HTML = "text/html,application/xhtml+xml,*/*;q=0.8";

    @Test
    void browsersGetTheAppAtAllItsPages() throws Exception {
        for (String path : new String[] {"/", "/spaces", "/p/1"}) {
            HttpResponse<String> response = GATEWAY.get(path, "Accept", HTML);

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body()).contains("<div id=\"app\">");
            assertThat(header(response, "Content-Type")).isEqualTo("text/html; charset=utf-8");
            assertThat(header(response, "Cache-Control")).isEqualTo("no-cache");
            assertThat(header(response, "Vary")).isEqualTo("Accept, Accept-Encoding");
            assertThat(header(response, "Content-Security-Policy"))
                    .startsWith("default-src 'self';")
                    .doesNotContain("unsafe", "data:", "http");
        }
    }

    @Test
    void theAppHasTheVersionOfTheBuild() throws Exception {
        String page = GATEWAY.get("/", "Accept", HTML).body();
        Matcher scripts = Pattern.compile("/assets/[\\w-]+\\.js").matcher(page);
        StringBuilder code = new StringBuilder();
        while (scripts.find()) {
            code.append(GATEWAY.get(scripts.group()).body());
        }

        assertThat(code.toString()).contains(System.getProperty("built.version"));
    }

    @Test
    void programsStillGetTheirStartPageAndErrors() throws Exception {
        assertThat(GATEWAY.get("/", "Accept", "application/json").body()).contains("/openapi.json");
        assertThat(GATEWAY.get("/spaces").statusCode()).isEqualTo(404);
        assertThat(GATEWAY.get("/docs", "Accept", HTML).body()).contains("swagger-ui");
        assertThat(GATEWAY.get("/health", "Accept", HTML).body()).contains("\"status\"");
        assertThat(GATEWAY.get("/api/v1/nothing", "Accept", HTML).statusCode()).isEqualTo(404);
    }

    @Test
    void assetsAreSentCompressedAndKeptForAYear() throws Exception {
        Matcher script =
                Pattern.compile("src=\"(/assets/main-[^\"]+)\"")
                        .matcher(GATEWAY.get("/", "Accept", HTML).body());
        assertThat(script.find()).isTrue();
        String path = script.group(1);

        HttpResponse<String> plain = GATEWAY.get(path);
        HttpResponse<String> brotli = GATEWAY.get(path, "Accept-Encoding", "gzip, br");

        assertThat(header(plain, "Cache-Control")).isEqualTo("public, max-age=31536000, immutable");
        assertThat(plain.headers().firstValue("Content-Encoding")).isEmpty();
        assertThat(header(brotli, "Content-Encoding")).isEqualTo("br");
        assertThat(Long.parseLong(header(brotli, "Content-Length")))
                .isLessThan(Long.parseLong(header(plain, "Content-Length")));
        assertThat(GATEWAY.get(path, "If-None-Match", header(plain, "ETag")).statusCode())
                .isEqualTo(304);
    }

    @Test
    void unknownAssetsAreMissing() throws Exception {
        HttpResponse<String> missing = GATEWAY.get("/assets/main-OLD.js", "Accept", HTML);

        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(header(missing, "Cache-Control")).isEqualTo("no-store");
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }
}
