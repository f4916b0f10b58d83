package com.rechain.dao.gateway.runtime.process;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.not;

import com.rechain.dao.gateway.runtime.server.Gateway;
import com.rechain.dao.gateway.support.ServicesDown;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged gateway with its public port and its management port. */
@QuarkusTest
@WithTestResource(ServicesDown.class)
class GatewayProcessIT {
    @Inject Gateway gateway;

    @Test
    void theHealthPageShowsThatServicesAreDown() {
        publicPort()
                .get("/health")
                .then()
                .statusCode(503)
                .contentType("application/json")
                .header("Cache-Control", "no-store")
                .body("status", equalTo("DOWN"))
                .body("services.user-service.status", equalTo("DOWN"))
                .body("services.voting-service.instances", equalTo(1));
    }

    @Test
    void theManagementPortReportsReadiness() {
        given().get("/q/health/ready").then().statusCode(200).body("status", equalTo("UP"));
        given().get("/q/health/live").then().statusCode(200);
    }

    @Test
    void theMetricsAreLabelledByRoute() {
        publicPort().get("/api/v1/proposals/harbour/tally").then().statusCode(503);

        given().get("/q/metrics")
                .then()
                .statusCode(200)
                .body(containsString("http_server_requests_seconds_count"))
                .body(containsString("uri=\"/api/v1/proposals/*/tally\""))
                .body(containsString("dao_gateway_instances"))
                .body(not(containsString("harbour")));
    }

    @Test
    void theMetricsCountCallersAndNameTheApplication() {
        publicPort().get("/health");

        given().get("/q/metrics")
                .then()
                .body(containsString("dao_gateway_connections{application=\"gateway\"}"))
                .body(containsString("dao_gateway_users{application=\"gateway\"} 0.0"))
                .body(containsString("dao_expected_users{application=\"gateway\"} 0.0"))
                .body(containsString("process_resident_memory_bytes{application=\"gateway\"}"))
                .body(containsString("uri=\"/health\",le=\"0.05\"}"));
    }

    @Test
    void managementRoutesAreNotPublic() {
        for (String path : new String[] {"/q/health", "/q/health/ready", "/q/metrics", "/q/dev"}) {
            publicPort().get(path).then().statusCode(404).body("code", equalTo("not-found"));
        }
    }

    @Test
    void theApiDescriptionIsPublic() {
        publicPort()
                .get("/openapi.json")
                .then()
                .statusCode(200)
                .contentType("application/json")
                .body("openapi", equalTo("3.1.0"))
                .body("info.version", equalTo(System.getProperty("built.version")))
                .body("info.description", containsString("Authorization: Bearer"))
                .body("components.securitySchemes", hasKey("accessToken"))
                .body("$", hasKey("paths"));
        publicPort().get("/openapi.yaml").then().statusCode(200).contentType("application/yaml");
    }

    @Test
    void theApiPageLoadsNothingFromOtherHosts() {
        String page = publicPort().get("/docs").then().statusCode(200).extract().asString();

        assertThat(page)
                .doesNotContain("http://")
                .doesNotContain("https://")
                .doesNotContain("src=\"//");
        publicPort().get("/docs/swagger-ui-bundle.js").then().statusCode(200);
        publicPort().get("/docs/swagger-ui.css").then().statusCode(200);
        publicPort()
                .get("/docs/start.js")
                .then()
                .statusCode(200)
                .header("Content-Security-Policy", containsString("default-src 'self'"));
    }

    @Test
    void theStartPageTellsProgramsWhatThisIs() {
        String page =
                publicPort()
                        .accept("*/*")
                        .get("/")
                        .then()
                        .statusCode(200)
                        .contentType("text/html; charset=utf-8")
                        .header("Content-Security-Policy", containsString("default-src 'self'"))
                        .extract()
                        .asString();

        assertThat(page)
                .contains("<h1>REChain DAO</h1>", "<html lang=\"en\">", "href=\"/docs\"")
                .doesNotContain("http://", "https://", "<script");
        publicPort()
                .head("/")
                .then()
                .statusCode(200)
                .header("Content-Length", Integer.toString(page.getBytes(UTF_8).length));
    }

    @Test
    void theLinksOnTheStartPageWork() {
        String page = publicPort().get("/").asString();

        assertThat(Pattern.compile("href=\"(/[^\"]+)\"").matcher(page).results())
                .hasSize(3)
                .allSatisfy(link ->
                        assertThat(publicPort().get(link.group(1)).statusCode()).isNotEqualTo(404));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/docs", "/openapi.json"})
    void anUnchangedPageIsNotSentTwice(String path) {
        String tag = publicPort().get(path).header("ETag");

        publicPort().header("If-None-Match", tag).get(path).then().statusCode(304);
        // A cache that compresses the page makes the tag weak; one with two versions sends both
        // tags.
        publicPort().header("If-None-Match", "W/" + tag).get(path).then().statusCode(304);
        publicPort().header("If-None-Match", "\"other\", " + tag).get(path).then().statusCode(304);
        publicPort().header("If-None-Match", "\"other\"").get(path).then().statusCode(200);
    }

    @Test
    void pagesSupportOnlyReads() {
        publicPort().post("/openapi.json").then().statusCode(405).header("Allow", "GET, HEAD");
    }

    private RequestSpecification publicPort() {
        return given().baseUri("http://127.0.0.1").port(gateway.port());
    }
}
