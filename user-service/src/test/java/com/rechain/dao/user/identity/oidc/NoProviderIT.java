package com.rechain.dao.user.identity.oidc;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.user.chain.TestChains;
import com.rechain.dao.user.identity.oidc.provider.IdentityProvider;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Without settings, there is no sign-in with a provider. */
@QuarkusTest
class NoProviderIT {
    @Inject IdentityProvider provider;

    @Test
    void withoutAChainNoWalletIsOffered() {
        OidcResource resource =
                new OidcResource(provider, null, null, null, null, null, TestChains.of(Map.of()));

        assertThat(resource.offer().wallets()).isFalse();
    }

    @Test
    void noSignInWithAProviderIsOffered() {
        given().get("/api/v1/auth/oidc")
                .then()
                .statusCode(200)
                .body("offered", equalTo(false))
                .body("name", equalTo(null));
        given().post("/api/v1/auth/oidc/begin")
                .then()
                .statusCode(404)
                .body("code", equalTo("not-found"));
        given().contentType(ContentType.JSON)
                .body(Map.of("code", "x", "state", "x"))
                .post("/api/v1/auth/oidc/finish")
                .then()
                .statusCode(404);
        given().get("/sign-in/callback").then().statusCode(404).contentType("text/html");
    }
}
