package com.rechain.dao.user.operator;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.OpenApiDocument;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Who operates the platform, and who does not. */
@QuarkusTest
class OperatorIT {
    private static final String OPERATORS = "/api/v1/operator/operators";
    private static final String OPERATOR = OPERATORS + "/{id}";

    BackingServices backing;
    @Inject Primary primary;

    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @Test
    void operatorsAppointAndDismissOthersAtOnce() {
        Person operator = PlatformOperator.signedIn();
        Person ada = Person.create();
        ada.asks().get(OPERATORS).then().statusCode(403).body("code", equalTo("forbidden"));

        operator.asks()
                .put(OPERATOR, ada.id())
                .then()
                .statusCode(201)
                .body("handle", equalTo(ada.handle()))
                .body("byConfiguration", equalTo(false))
                .body("appointedBy", equalTo(operator.id().toString()));
        operator.asks().put(OPERATOR, ada.id()).then().statusCode(200);
        ada.asks().get(OPERATORS).then().body("items.userId", hasItem(ada.id().toString()));

        operator.asks().delete(OPERATOR, ada.id()).then().statusCode(204);
        operator.asks().delete(OPERATOR, ada.id()).then().statusCode(204);

        ada.asks().get(OPERATORS).then().statusCode(403);
        operator.asks()
                .get(OPERATORS)
                .then()
                .body("items.userId", not(hasItem(ada.id().toString())));
        operator.asks().put(OPERATOR, Ids.next()).then().statusCode(404);
    }

    @Test
    void otherServicesCanAskWhoIsAnOperator() {
        Person operator = PlatformOperator.signedIn();
        Person ada = Person.create();

        asksInternally(operator.id())
                .statusCode(200)
                .body("userId", equalTo(operator.id().toString()));
        asksInternally(ada.id()).statusCode(404);
        ada.asks().get("/internal/v1/operators/{id}", operator.id()).then().statusCode(404);
    }

    private ValidatableResponse asksInternally(UUID userId) {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/operators/{id}", userId)
                .then();
    }

    @Test
    void operatorsCanResignButNotIfTheConfigurationNamesThem() {
        Person operator = PlatformOperator.signedIn();
        Person ada = Person.create();
        operator.asks().put(OPERATOR, ada.id()).then().statusCode(201);

        ada.asks().delete(OPERATOR, ada.id()).then().statusCode(204);
        operator.asks()
                .delete(OPERATOR, operator.id())
                .then()
                .statusCode(409)
                .body("code", equalTo("operator-by-configuration"));

        operator.asks().get(OPERATORS).then().statusCode(200);
    }

    @Test
    void anAddressInTheConfigurationMustBeConfirmed() {
        Person claimant =
                PlatformOperator.signedIn(Person.newHandle(), "confirmed-operator@example.org");
        claimant.asks().get(OPERATORS).then().statusCode(403);

        Mailbox.markConfirmed(primary, claimant.handle());

        claimant.asks().get(OPERATORS).then().statusCode(200);
    }

    @Test
    void whoTakesTheHandleOfAFormerOperatorIsNotOne() {
        String handle = "leaving-operator";
        Person first = PlatformOperator.signedIn(handle, Person.newHandle() + "@example.org");
        first.asks().get(OPERATORS).then().statusCode(200);
        first.asks().delete("/api/v1/users/me").then().statusCode(204);

        Person second = PlatformOperator.signedIn(handle, Person.newHandle() + "@example.org");

        second.asks().get(OPERATORS).then().statusCode(403);
    }

    @Test
    void everyRouteIsForOperatorsOnly() throws JsonProcessingException {
        Person stranger = Person.create();
        Person dismissed = Person.create();
        Person operator = PlatformOperator.signedIn();
        operator.asks().put(OPERATOR, dismissed.id()).then().statusCode(201);
        operator.asks().delete(OPERATOR, dismissed.id()).then().statusCode(204);
        Map<String, Supplier<RequestSpecification>> refused =
                Map.of("a stranger", stranger::asks, "a former operator", dismissed::asks);

        Map<String, JsonNode> routes = routes();

        assertThat(routes).hasSizeGreaterThanOrEqualTo(13);
        for (Map.Entry<String, JsonNode> route : routes.entrySet()) {
            refused.forEach((who, request) ->
                    assertThat(send(request.get(), route).statusCode())
                            .as(who + ": " + route.getKey())
                            .isEqualTo(403));
            assertThat(send(given(), route).statusCode()).as(route.getKey()).isEqualTo(401);
        }
    }

    @Test
    void noProgramActsAsAnOperator() throws JsonProcessingException {
        Person operator = PlatformOperator.signedIn();
        String secret =
                operator.sends(
                                Map.of(
                                        "name",
                                        "Watchdog",
                                        "scope",
                                        "MANAGE",
                                        "expiresInDays",
                                        1,
                                        "currentPassword",
                                        PASSWORD))
                        .post("/api/v1/users/me/tokens")
                        .path("token");
        String accessToken =
                given().contentType(ContentType.JSON)
                        .body(Map.of("token", secret))
                        .post("/api/v1/auth/token")
                        .path("accessToken");
        given().auth().oauth2(accessToken).get("/api/v1/users/me").then().statusCode(200);

        for (Map.Entry<String, JsonNode> route : routes().entrySet()) {
            assertThat(send(given().auth().oauth2(accessToken), route).statusCode())
                    .as(route.getKey())
                    .isEqualTo(403);
        }
    }

    /** The operations for operators, by method and path. */
    private Map<String, JsonNode> routes() throws JsonProcessingException {
        Map<String, JsonNode> routes = new TreeMap<>();
        for (Map.Entry<String, JsonNode> path :
                OpenApiDocument.read(openApi).path("paths").properties()) {
            if (path.getKey().startsWith("/api/v1/operator/")) {
                path.getValue()
                        .properties()
                        .forEach(operation ->
                                routes.put(
                                        operation.getKey() + " " + path.getKey(),
                                        operation.getValue()));
            }
        }
        return routes;
    }

    private static Response send(RequestSpecification request, Map.Entry<String, JsonNode> route) {
        String[] line = route.getKey().split(" ", -1);
        UUID any = Ids.next();
        if (route.getValue().has("requestBody")) {
            Map<String, ?> body =
                    switch (line[1].substring(line[1].lastIndexOf('/'))) {
                        case "/limits" -> Map.of();
                        case "/listing" -> Map.of("placement", "FEATURED", "official", false);
                        default -> Map.of("reason", "Spam.");
                    };
            request.contentType(ContentType.JSON).body(body);
        }
        return request.header("If-Match", "*")
                .request(
                        line[0].toUpperCase(Locale.ROOT),
                        line[1].replaceAll("\\{[^}]+}", any.toString()));
    }
}
