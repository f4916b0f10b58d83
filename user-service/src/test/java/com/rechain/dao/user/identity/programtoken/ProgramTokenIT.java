package com.rechain.dao.user.identity.programtoken;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** People give their programs tokens with a scope and an end, and take them back. */
@QuarkusTest
class ProgramTokenIT {
    private static final String TOKENS = "/api/v1/users/me/tokens";

    @Inject Primary primary;

    @Test
    void aProgramExchangesItsTokenForAnAccessTokenWithItsScope() throws IOException {
        Person ada = Person.create();
        Response created = creates(ada, "VOTE");
        created.then().statusCode(201).body("details.scope", equalTo("VOTE"));
        String id = created.path("details.id");

        Response access = exchanges(created.path("token"));

        access.then()
                .statusCode(200)
                .header("Cache-Control", equalTo("no-store"))
                .body("tokenType", equalTo("Bearer"))
                .body("scope", equalTo("VOTE"));
        JsonNode claims = claims(access.path("accessToken"));
        assertThat(claims.get("sub").asText()).isEqualTo(ada.id().toString());
        assertThat(claims.get("sid").asText()).isEqualTo(id);
        assertThat(claims.get("scope").asText()).isEqualTo("vote");
        // Not that of people: a verifier that ignores the scope must refuse it.
        assertThat(claims.get("aud").asText()).isEqualTo("rechain-dao-api-programs");
    }

    @Test
    void theSecretIsShownOnceAndStoredAsAHash() {
        Person ada = Person.create();
        String secret = creates(ada, "READ").path("token");

        Response list = ada.asks().get(TOKENS);

        list.then().statusCode(200).body("items", hasSize(1));
        assertThat(list.asString()).doesNotContain(secret);
        exchanges(secret).then().statusCode(200);
        ada.asks().get(TOKENS).then().body("items[0].lastUsedAt", notNullValue());
    }

    @Test
    void aRevokedTokenAndItsAccessTokensEnd() {
        InternalApi internal = new InternalApi();
        Person ada = Person.create();
        Response created = creates(ada, "MANAGE");
        String id = created.path("details.id");
        internal.endedSessions(null).then().body("sessions", not(hasItem(id)));
        Person.create().asks().delete(TOKENS + "/{id}", id).then().statusCode(404);

        ada.asks().delete(TOKENS + "/{id}", id).then().statusCode(204);

        exchanges(created.path("token"))
                .then()
                .statusCode(401)
                .body("code", equalTo("invalid-program-token"));
        internal.endedSessions(null).then().body("sessions", hasItem(id));
        ada.asks().delete(TOKENS + "/{id}", id).then().statusCode(404);
        ada.asks().get(TOKENS).then().body("items", hasSize(0));
    }

    @Test
    void tokensExpireAndEndWithTheAccount() {
        Person ada = Person.create();
        String expired = creates(ada, "READ").path("token");
        Sql.of("UPDATE program_token SET expires_at = ? WHERE account_id = ?")
                .with(Instant.now(), ada.id())
                .update(primary);
        String valid = creates(ada, "READ").path("token");
        exchanges(expired).then().statusCode(401);
        exchanges(valid).then().statusCode(200);

        ada.asks().delete("/api/v1/users/me").then().statusCode(204);

        exchanges(valid).then().statusCode(401);
        exchanges("nonsense").then().statusCode(401);
    }

    @Test
    void creatingATokenNeedsThePasswordAndAnEnd() {
        Person ada = Person.create();

        ada.sends(
                        Map.of(
                                "name", "Report",
                                "scope", "READ",
                                "expiresInDays", 90,
                                "currentPassword", "something else entirely"))
                .post(TOKENS)
                .then()
                .statusCode(403)
                .body("code", equalTo("wrong-password"));
        ada.sends(Map.of("name", "Report", "scope", "READ", "currentPassword", PASSWORD))
                .post(TOKENS)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("expiresInDays"));
    }

    private static Response creates(Person person, String scope) {
        return person.sends(
                        Map.of(
                                "name",
                                "Monthly report",
                                "scope",
                                scope,
                                "expiresInDays",
                                90,
                                "currentPassword",
                                PASSWORD))
                .post(TOKENS);
    }

    private static Response exchanges(String token) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("token", token))
                .post("/api/v1/auth/token");
    }

    private static JsonNode claims(String accessToken) throws IOException {
        return new ObjectMapper()
                .readTree(Base64.getUrlDecoder().decode(accessToken.split("\\.", -1)[1]));
    }
}
