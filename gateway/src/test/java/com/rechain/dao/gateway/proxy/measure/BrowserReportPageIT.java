package com.rechain.dao.gateway.proxy.measure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.RawClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserReportPageIT {
    private static final String PATH = "/api/v1/browser-measurements";
    private static final String EXAMPLE =
            "/paths/~1api~1v1~1browser-measurements/post/requestBody/content/application~1json"
                    + "/examples/visit/value";

    @AutoClose
    private static final GatewayUnderTest GATEWAY =
            GatewayUnderTest.builder().set("forwarded.trusted-proxies", "127.0.0.1").start();

    @Test
    void theExampleOfTheContractIsCounted() throws Exception {
        HttpResponse<String> response = post(contract().at(EXAMPLE).toString());

        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(response.headers().firstValue("Cache-Control")).contains("no-store");
        assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(
                        GATEWAY.registry()
                                .get("dao.browser.largest.paint")
                                .tag("page", "/")
                                .timer()
                                .totalTime(TimeUnit.MILLISECONDS))
                .isEqualTo(840);
        assertThat(
                        GATEWAY.registry()
                                .get("dao.browser.calls")
                                .tags("uri", "/api/v1/proposals/**", "outcome", "answered")
                                .timer()
                                .count())
                .isEqualTo(1);
        assertThat(
                        GATEWAY.registry()
                                .get("dao.browser.errors")
                                .tag("kind", "TypeError")
                                .counter()
                                .count())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                                              | The body must be",
                "null                                                            | The body must be",
                "{                                                               | The body must be",
                "[]                                                              | The body must be",
                "{\"views\": [{\"largestPaint\": 1}]}                            | `views.page`",
                "{\"views\": [null]}                                             | `views`",
                "{\"views\": [{\"page\": \"/\", \"largestPaint\": 1e9}]}         | `views.largestPaint`",
                "{\"views\": [{\"page\": \"/\", \"layoutShift\": \"NaN\"}]}      | `views.layoutShift`",
                "{\"calls\": [{\"path\": \"/\", \"millis\": 1}]}                 | `calls.outcome`",
                "{\"calls\": [{\"path\": \"/\", \"outcome\": \"x\"}]}            | The body must be",
            })
    void whatCannotBeRightIsRefusedWithAReason(String body, String reason) throws Exception {
        HttpResponse<String> response = post(body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .contains("\"code\":\"malformed-request\"", reason)
                .doesNotContain("com.rechain");
    }

    @Test
    void newerAppsMayMeasureMore() throws Exception {
        assertThat(post("{\"views\": [{\"page\": \"/\", \"new\": 1}], \"more\": {}}").statusCode())
                .isEqualTo(204);
    }

    @Test
    void longReportsAreRefused() throws Exception {
        HttpResponse<String> response = post("{\"x\": \"" + "x".repeat(16 * 1024) + "\"}");

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains("\"code\":\"payload-too-large\"", "16384 bytes");
    }

    @Test
    void pagesOfOtherSitesCannotReportForTheirVisitors() throws Exception {
        HttpRequest.Builder form =
                GATEWAY.request(PATH)
                        .header("Content-Type", "text/plain")
                        .POST(BodyPublishers.ofString("{}"));

        assertThat(GATEWAY.send(form).statusCode()).isEqualTo(415);
        assertThat(
                        GATEWAY.send(
                                        GATEWAY.request(PATH)
                                                .method("OPTIONS", BodyPublishers.noBody()))
                                .headers()
                                .firstValue("Access-Control-Allow-Origin"))
                .isEmpty();
    }

    @Test
    void onlyPostIsSupported() throws Exception {
        HttpResponse<String> response = GATEWAY.get(PATH);

        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("Allow")).contains("POST");
    }

    @Test
    void anAddressThatSendsTooManyHasToWait() throws Exception {
        for (int i = 0; i < BrowserReportLimit.PER_MINUTE; i++) {
            assertThat(post("{}", "X-Forwarded-For", "192.0.2.1").statusCode()).isEqualTo(204);
        }

        HttpResponse<String> refused = post("{}", "X-Forwarded-For", "192.0.2.1");

        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.headers().firstValue("Retry-After")).contains("60");
        assertThat(refused.body()).contains("\"code\":\"too-many-requests\"");
        assertThat(post("{}", "X-Forwarded-For", "192.0.2.2").statusCode()).isEqualTo(204);
    }

    @Test
    void anotherRequestCanFollowOnTheConnection() throws Exception {
        String report =
                "POST " + PATH + " HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n";
        try (RawClient client = new RawClient(GATEWAY.port())) {
            String first =
                    client.send(report + "Content-Length: 2\r\n\r\n{}").readUntil("\r\n\r\n");
            String second = client.send("GET /health HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("}}");

            assertThat(first).startsWith("HTTP/1.1 204").doesNotContainIgnoringCase("close");
            assertThat(second).startsWith("HTTP/1.1 503");
        }
    }

    private static HttpResponse<String> post(String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                GATEWAY.request(PATH)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body));
        return GATEWAY.send(headers.length == 0 ? request : request.headers(headers));
    }

    private static JsonNode contract() throws IOException {
        try (InputStream contract =
                BrowserReportPageIT.class.getResourceAsStream("/contracts/openapi/gateway.yaml")) {
            return new YAMLMapper().readTree(contract);
        }
    }
}
