package com.rechain.dao.platform.http.auth;

import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.startsWith;

import com.rechain.dao.platform.security.TokenFlaw;
import com.rechain.dao.platform.trial.TrialKeys;
import com.rechain.dao.platform.trial.TrialSessions;
import com.rechain.dao.test.security.SigningKey;
import com.rechain.dao.test.security.TestTokens;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class AuthenticationIT {
    private static final UUID ADA = UUID.randomUUID();

    @Inject TrialKeys keys;
    @Inject TrialSessions sessions;

    @AfterEach
    void loadKeys() {
        keys.setLoaded(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/trial/me", "/trial/required", "/trial/optional"})
    void aGenuineTokenNamesItsCaller(String path) {
        get(path, "Bearer " + TestTokens.of(ADA, "ada"))
                .statusCode(200)
                .body("handle", equalTo("ada"));
        get(path, "bearer  " + TestTokens.of(ADA, "ada")).statusCode(200);
    }

    @Test
    void aRequestWithoutATokenIsAnonymous() {
        given().get("/trial/optional").then().statusCode(200).body("handle", equalTo("anonymous"));
        unauthenticated(given().get("/trial/me").then());
        unauthenticated(given().get("/trial/required").then());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/trial/me", "/trial/required"})
    void protectedRoutesRefuseAnInvalidTokenWithTheReason(String path) {
        refused(path, "Bearer " + expired(), TokenFlaw.EXPIRED);
        refused(path, "Bearer " + forged(), TokenFlaw.INVALID);
        refused(path, "Bearer x", TokenFlaw.INVALID);
        refused(path, "Bearer ", TokenFlaw.NOT_A_BEARER);
        refused(path, "Basic YTpi", TokenFlaw.NOT_A_BEARER);
        refused(path, "Bearer " + TestTokens.of(ADA, "ada") + "!", TokenFlaw.INVALID);
    }

    @Test
    void publicRoutesTreatAnInvalidTokenAsAnonymous() {
        Stream.of("Bearer " + expired(), "Bearer " + forged(), "Bearer x", "Basic YTpi")
                .forEach(authorization ->
                        get("/trial/optional", authorization)
                                .statusCode(200)
                                .body("handle", equalTo("anonymous")));
    }

    @Test
    void aTokenIsValidUntilItsSessionEnds() {
        UUID session = UUID.randomUUID();
        String token = TestTokens.draft(ADA, "ada").claim("sid", session.toString()).signed();
        get("/trial/me", "Bearer " + token).statusCode(200);

        sessions.end(session);

        await().untilAsserted(
                        () -> refused("/trial/me", "Bearer " + token, TokenFlaw.SESSION_ENDED));
        get("/trial/optional", "Bearer " + token).body("handle", equalTo("anonymous"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/trial/me", "/trial/required", "/trial/optional"})
    void withoutKeysCallersAreToldToRetry(String path) {
        keys.setLoaded(false);

        get(path, "Bearer " + TestTokens.of(ADA, "ada"))
                .statusCode(503)
                .header("Retry-After", "1")
                .contentType("application/problem+json")
                .body("code", equalTo("unavailable"));
    }

    @Test
    void routesThatNeedNoCallerIgnoreTokens() {
        get("/trial/context", "Bearer x").statusCode(200);
    }

    private static String expired() {
        return TestTokens.draft(ADA, "ada").expired(Duration.ofSeconds(31)).signed();
    }

    private static String forged() {
        return TestTokens.draft(ADA, "ada")
                .signedBy(SigningKey.untrusted(SigningKey.trusted().id()))
                .signed();
    }

    private static ValidatableResponse get(String path, String authorization) {
        return given().header("Authorization", authorization).get(path).then();
    }

    private static void refused(String path, String authorization, TokenFlaw flaw) {
        unauthenticated(get(path, authorization).body("detail", equalTo(flaw.text())));
    }

    private static void unauthenticated(ValidatableResponse response) {
        response.statusCode(401)
                .contentType("application/problem+json")
                .header("WWW-Authenticate", startsWith("Bearer"))
                .body("code", equalTo("unauthenticated"));
    }
}
