package com.rechain.dao.platform.http.internal;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

@QuarkusTest
class InternalOnlyIT {
    BackingServices backing;

    @Test
    void callersWithTheSecretAreAnswered() {
        given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .get("/trial/internal")
                .then()
                .statusCode(200);
    }

    @Test
    void allOthersGetNotFound() {
        given().get("/trial/internal").then().statusCode(404).body("code", equalTo("not-found"));
        given().header(InternalOnly.SECRET_HEADER, "guess")
                .get("/trial/internal")
                .then()
                .statusCode(404)
                .body("detail", equalTo(given().get("/nowhere").path("detail")));
        given().header(InternalOnly.SECRET_HEADER, "")
                .get("/trial/internal")
                .then()
                .statusCode(404);
    }
}
