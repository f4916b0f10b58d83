package com.rechain.dao.gateway.content.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class NewRelicIT {
    private static final String HTML = "text/html";

    @Test
    void theAppRunsItsAgentIfAnAccountIsSet() throws Exception {
        try (GatewayUnderTest gateway =
                GatewayUnderTest.builder()
                        .set("new-relic.application-id", "42")
                        .set("new-relic.license-key", "NRJS-1a")
                        .start()) {
            HttpResponse<String> document = gateway.get("/", "Accept", HTML);
            HttpResponse<String> script = gateway.get("/new-relic.js");

            assertThat(document.body()).contains("<script src=\"/new-relic.js\" async></script>");
            assertThat(document.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .startsWith("default-src 'self';")
                    .endsWith(
                            "; script-src 'self' https://js-agent.newrelic.com;"
                                    + " connect-src 'self' https://bam.nr-data.net")
                    .doesNotContain("unsafe");
            assertThat(script.statusCode()).isEqualTo(200);
            assertThat(script.headers().firstValue("Content-Type"))
                    .contains("text/javascript; charset=utf-8");
            assertThat(script.headers().firstValue("Cache-Control")).contains("no-cache");
        }
    }

    @Test
    void nothingOfItIsThereByDefault() throws Exception {
        try (GatewayUnderTest gateway = GatewayUnderTest.builder().start()) {
            HttpResponse<String> document = gateway.get("/", "Accept", HTML);

            assertThat(document.body()).doesNotContainIgnoringCase("new-relic");
            assertThat(document.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .doesNotContain("https:");
            assertThat(gateway.get("/new-relic.js").statusCode()).isEqualTo(404);
        }
    }
}
