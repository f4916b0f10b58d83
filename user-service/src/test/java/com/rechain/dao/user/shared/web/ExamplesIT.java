package com.rechain.dao.user.shared.web;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.user.support.OpenApiDocument;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** People who try out the API on its page send the examples unchanged. */
@QuarkusTest
class ExamplesIT {
    private static final String LOGIN = "/api/v1/auth/login";

    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @Test
    void registeringAndSigningInWorkWithTheirExamples() throws JsonProcessingException {
        JsonNode api = OpenApiDocument.read(openApi);
        JsonNode signIn = api.path("paths").path(LOGIN).path("post").path("requestBody");

        // 409 if an earlier run on the same database has created the account.
        post("/api/v1/auth/register", example(api, "RegisterRequest"))
                .then()
                .statusCode(anyOf(equalTo(201), equalTo(409)));

        post(LOGIN, signIn.at("/content/application~1json/examples/registered/value"))
                .then()
                .statusCode(200);
    }

    private static Response post(String path, JsonNode body) {
        return given().contentType(ContentType.JSON).body(body.toString()).post(path);
    }

    /** The body that Swagger UI builds from the examples of a schema's fields. */
    private static JsonNode example(JsonNode api, String schema) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        api.path("components")
                .path("schemas")
                .path(schema)
                .path("properties")
                .properties()
                .forEach(field ->
                        body.set(field.getKey(), field.getValue().path("examples").path(0)));
        return body;
    }
}
