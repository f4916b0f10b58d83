package com.rechain.dao.user.identity.session.ended;

import static com.rechain.dao.user.support.Person.COOKIE;
import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;

import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Access tokens end with their session. They do not keep their holder from signing in again. */
@QuarkusTest
class RecentlyEndedSessionsIT {
    @Test
    void endedSessionsAreListedForOtherServices() {
        Person ada = Person.create();
        String session = session(ada);
        ended(null).body("sessions", not(hasItem(session)));

        ada.asks().delete("/api/v1/users/me").then().statusCode(204);

        ended(null).body("sessions", hasItem(session)).body("keepSeconds", equalTo(660));
        ended(Instant.now()).body("sessions", hasItem(session));
        ended(Instant.now().plus(Duration.ofMinutes(5))).body("sessions", empty());
    }

    @Test
    void aSuspendedAccountIsLockedOutAtOnce() {
        Person ada = Person.create();
        String session = session(ada);

        internal().suspend(ada.id(), "spam").then().statusCode(204);

        ended(null).body("sessions", hasItem(session));
        ada.asks()
                .get("/api/v1/users/me")
                .then()
                .statusCode(401)
                .body("detail", equalTo("The session has ended; sign in again."));
    }

    @Test
    void theListNeedsTheInternalSecret() {
        given().get("/internal/v1/sessions/ended").then().statusCode(404);
    }

    @Test
    void aTokenOfAnEndedSessionDoesNotBlockSigningIn() {
        Person ada = Person.create();
        ada.asks().post("/api/v1/auth/logout").then().statusCode(204);

        String refreshToken =
                ada.sends(Map.of("email", ada.email(), "password", PASSWORD))
                        .post("/api/v1/auth/login")
                        .then()
                        .statusCode(200)
                        .extract()
                        .cookie(COOKIE);
        ada.asks()
                .cookie(COOKIE, refreshToken)
                .header("X-Requested-With", "test")
                .post("/api/v1/auth/refresh")
                .then()
                .statusCode(200)
                .body("user.handle", equalTo(ada.handle()));
        ada.asks().get("/api/v1/spaces").then().statusCode(200);
    }

    @Test
    void signingOutWithAnInvalidTokenEndsTheSessionOfTheCookie() {
        Person ada = Person.create();

        given().header("Authorization", "Bearer expired")
                .header("X-Requested-With", "test")
                .cookie(COOKIE, ada.refreshToken())
                .post("/api/v1/auth/logout")
                .then()
                .statusCode(204);

        ada.asks().get("/api/v1/users/me").then().statusCode(401);
        ada.refreshes(ada.refreshToken()).then().statusCode(401);
    }

    private static String session(Person person) {
        return person.asks()
                .get("/api/v1/auth/sessions")
                .then()
                .body("items.current", contains(true))
                .extract()
                .path("items[0].id");
    }

    private ValidatableResponse ended(Instant since) {
        return internal().endedSessions(since).then().statusCode(200);
    }

    private InternalApi internal() {
        return new InternalApi();
    }
}
