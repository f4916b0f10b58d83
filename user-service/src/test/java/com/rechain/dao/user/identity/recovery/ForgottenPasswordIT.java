package com.rechain.dao.user.identity.recovery;

import static com.rechain.dao.user.support.Person.COOKIE;
import static com.rechain.dao.user.support.Person.PASSWORD;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.http.Header;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The person who can read the mail of an account chooses its new password. Others learn nothing.
 */
@QuarkusTest
class ForgottenPasswordIT {
    private static final String NEXT = "notes upon the memoir by Menabrea";

    @Inject Mailbox mailbox;

    @Test
    void theLinkSetsANewPasswordAndEndsAllSessions() {
        Person ada = mailbox.aConfirmedPerson();
        forgets(ada.email()).then().statusCode(202);
        String path = mailbox.path(ada.email(), LinkKind.RESET_PASSWORD);

        chooses(path, NEXT).then().statusCode(200);

        ada.asks().get("/api/v1/users/me").then().statusCode(401);
        ada.refreshes(ada.refreshToken()).then().statusCode(401).cookie(COOKIE, "");
        signIn(ada, PASSWORD).then().statusCode(401);
        signIn(ada, NEXT).then().statusCode(200);
        chooses(path, PASSWORD).then().statusCode(410);
    }

    @Test
    void aBadPasswordIsExplainedAndTheLinkStaysOpen() {
        Person ada = mailbox.aConfirmedPerson();
        forgets(ada.email()).then().statusCode(202);
        String path = mailbox.path(ada.email(), LinkKind.RESET_PASSWORD);

        chooses(path, "short").then().statusCode(400).body(containsString("min-length"));
        given().contentType(ContentType.JSON)
                .body(Map.of())
                .post("/api/v1" + path)
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("password"));

        chooses(path, NEXT).then().statusCode(200);
    }

    @Test
    void theResponseDoesNotTellWhetherAnAccountExists() {
        Person ada = mailbox.aConfirmedPerson();
        Person unconfirmed = Person.create();
        String nobody = Person.newHandle() + "@example.org";

        Response known = forgets(ada.email());

        for (String other : List.of(unconfirmed.email(), nobody)) {
            Response response = forgets(other);
            assertThat(response.statusCode()).isEqualTo(known.statusCode());
            assertThat(response.asString()).isEqualTo(known.asString());
            assertThat(headers(response)).isEqualTo(headers(known));
            // The same work is done, but no mail may be sent.
            assertThat(mailbox.links(other, LinkKind.RESET_PASSWORD)).hasSize(1);
            assertThat(mailbox.hasOpenLink(other, LinkKind.RESET_PASSWORD)).isFalse();
        }
    }

    @Test
    void requestsAreThrottledWhetherAnAccountExistsOrNot() {
        for (String email :
                List.of(mailbox.aConfirmedPerson().email(), Person.newHandle() + "@example.org")) {
            String client = Person.anAddress();
            for (int i = 0; i < 5; i++) {
                forgets(email, client).then().statusCode(202);
            }
            forgets(email, client)
                    .then()
                    .statusCode(429)
                    .header("Retry-After", notNullValue())
                    .body("code", equalTo("too-many-requests"));
        }
    }

    @Test
    void whoHasUsedUpTheSignInsCanSignInWithTheNewPassword() {
        Person ada = mailbox.aConfirmedPerson();
        for (int i = 0; i < 11; i++) {
            Person.signIn(ada.email(), "not the difference engine", ada.address());
        }
        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(429);

        forgets(ada.email(), ada.address()).then().statusCode(202);
        given().header("X-Forwarded-For", ada.address())
                .contentType(ContentType.URLENC)
                .formParam("password", NEXT)
                .post(mailbox.path(ada.email(), LinkKind.RESET_PASSWORD))
                .then()
                .statusCode(200);

        Person.signIn(ada.email(), NEXT, ada.address()).then().statusCode(200);
    }

    private static Response forgets(String email) {
        return forgets(email, Person.anAddress());
    }

    private static Response forgets(String email, String client) {
        return given().contentType(ContentType.JSON)
                .header("X-Forwarded-For", client)
                .body(Map.of("email", email))
                .post("/api/v1/auth/forgot-password");
    }

    private static Response chooses(String path, String password) {
        return given().contentType(ContentType.URLENC).formParam("password", password).post(path);
    }

    private static Response signIn(Person person, String password) {
        return Person.signIn(person.email(), password, Person.anAddress());
    }

    private static List<String> headers(Response response) {
        return response.headers().asList().stream().map(Header::getName).sorted().toList();
    }
}
