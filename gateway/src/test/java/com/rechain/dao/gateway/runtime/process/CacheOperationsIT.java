package com.rechain.dao.gateway.runtime.process;

import static com.rechain.dao.gateway.runtime.process.TlsAndSecret.SECRET;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.gateway.runtime.server.Gateway;
import com.rechain.dao.gateway.support.ServicesDown;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ServicesDown.class)
@TestProfile(TlsAndSecret.class)
class CacheOperationsIT {

    @Inject Gateway gateway;

    @Test
    void theCacheIsShown() {
        given().header("Dao-Internal-Secret", SECRET)
                .get("/q/caches")
                .then()
                .statusCode(200)
                .contentType("application/json")
                .body("caches[0].name", equalTo("answers"))
                .body("service", equalTo("gateway"))
                .body("caches[0].size.entries", equalTo(0))
                .body("caches[0].reads.loads", equalTo(0))
                .body("caches[0].hearsPurges", equalTo(false));
    }

    @Test
    void theCacheIsPurgedByTagOrCompletely() {
        int before = purges();

        purge("answers", "?tag=proposals&tag=space:1", 200);
        purge("answers", "", 200);

        assertThat(purges()).isEqualTo(before + 2);
    }

    @Test
    void unknownCachesAndEmptyTagsAreRefused() {
        purge("none", "", 404);
        purge("answers", "?tag=", 400);
    }

    @Test
    void theSecretIsRequired() {
        given().get("/q/caches").then().statusCode(401).body("code", equalTo("unauthenticated"));
        given().header("Dao-Internal-Secret", "guessed").get("/q/caches").then().statusCode(401);
        given().header("Dao-Internal-Secret", "guessed")
                .post("/q/caches/answers/purge")
                .then()
                .statusCode(401);
    }

    @Test
    void theRoutesAreNotPublic() {
        given().header("Dao-Internal-Secret", SECRET)
                .relaxedHTTPSValidation("TLS")
                .baseUri("https://localhost")
                .port(gateway.port())
                .get("/q/caches")
                .then()
                .statusCode(404);
    }

    private static void purge(String name, String query, int status) {
        given().header("Dao-Internal-Secret", SECRET)
                .post("/q/caches/" + name + "/purge" + query)
                .then()
                .statusCode(status);
    }

    private static int purges() {
        return given().header("Dao-Internal-Secret", SECRET)
                .get("/q/caches")
                .then()
                .extract()
                .path("caches[0].purges");
    }
}
