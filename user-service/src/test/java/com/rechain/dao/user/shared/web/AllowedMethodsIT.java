package com.rechain.dao.user.shared.web;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.support.OpenApiDocument;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** On every route, a response with 405 names the allowed methods. */
@QuarkusTest
class AllowedMethodsIT {
    private static final List<String> METHODS = List.of("PATCH", "PUT", "DELETE", "POST", "GET");

    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @Test
    void everyRouteNamesTheMethodsThatWork() throws JsonProcessingException {
        Set<Map.Entry<String, JsonNode>> routes =
                OpenApiDocument.read(openApi).path("paths").properties();
        for (Map.Entry<String, JsonNode> route : routes) {
            String path = route.getKey().replaceAll("\\{[^}]+}", Ids.next().toString());
            Set<String> working = new TreeSet<>();
            // A path such as members/export also matches members/{userId}.
            routes.stream()
                    .filter(each -> path.matches(each.getKey().replaceAll("\\{[^}]+}", "[^/]+")))
                    .forEach(each -> working.addAll(working(each.getValue())));
            String other =
                    METHODS.stream().filter(m -> !working.contains(m)).findFirst().orElseThrow();

            Response refused = given().request(other, path);

            assertThat(refused.statusCode()).as(other + " " + path).isEqualTo(405);
            assertThat(methods(refused)).as(other + " " + path).isEqualTo(working);
        }
    }

    private static Set<String> working(JsonNode operations) {
        Set<String> working = new TreeSet<>(Set.of("OPTIONS"));
        operations
                .fieldNames()
                .forEachRemaining(method -> working.add(method.toUpperCase(Locale.ROOT)));
        if (working.contains("GET")) {
            working.add("HEAD");
        }
        return working;
    }

    private static Set<String> methods(Response response) {
        String allow = response.header("Allow");
        return allow == null ? Set.of() : new TreeSet<>(Arrays.asList(allow.split(", *")));
    }
}
