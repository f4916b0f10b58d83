package com.rechain.dao.user.identity.login.mail;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;

import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.ProviderStubResource;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Operators can switch the sign-in by mail off, as {@link ProviderStubResource} does. */
@QuarkusTest
@WithTestResource(ProviderStubResource.class)
class MailSignInOffIT {
    @Inject Mailbox mailbox;

    @Test
    void itIsNotOffered() {
        given().get("/api/v1/auth/login/mail").then().body("offered", equalTo(false));
        post("mail", Map.of("email", "ada@example.org")).then().statusCode(404);
        post("code", Map.of("email", "ada@example.org", "code", "12345678")).then().statusCode(404);
    }

    @Test
    void invitedPeopleChooseAPassword() {
        Person owner = Person.create();
        String address = Person.newHandle() + "@example.org";
        owner.sends(Map.of("email", address))
                .post("/api/v1/spaces/{id}/invitations", owner.founds("PRIVATE"))
                .then()
                .statusCode(201);
        String token = mailbox.path(address, LinkKind.ACCEPT_INVITATION).replace("/links/", "");

        given().get("/api/v1/links/{token}", token)
                .then()
                .body("signInFields", hasItem("password"));
        post("link", Map.of("token", token, "displayName", "Grace"))
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo("password"));
        post("link", Map.of("token", token, "displayName", "Grace", "password", Person.PASSWORD))
                .then()
                .statusCode(200);
    }

    private static Response post(String way, Map<String, String> body) {
        return given().contentType(ContentType.JSON).body(body).post("/api/v1/auth/login/" + way);
    }
}
