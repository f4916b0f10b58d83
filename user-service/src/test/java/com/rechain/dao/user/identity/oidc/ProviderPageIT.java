package com.rechain.dao.user.identity.oidc;

import static com.rechain.dao.user.support.signin.ProviderVisit.COOKIE;
import static com.rechain.dao.user.support.signin.ProviderVisit.newPerson;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.ProviderStub;
import com.rechain.dao.user.support.signin.ProviderStubResource;
import com.rechain.dao.user.support.signin.ProviderVisit;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import org.junit.jupiter.api.Test;

/** The page that people come back to works on its own. Only its button signs them in. */
@QuarkusTest
@WithTestResource(ProviderStubResource.class)
class ProviderPageIT {
    private static final String PAGE = "/sign-in/callback";

    ProviderStub provider;

    @Test
    void theButtonSignsIn() {
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());

        // Providers add parameters of their own.
        back(visit)
                .queryParam("session_state", "x")
                .get(PAGE)
                .then()
                .statusCode(200)
                .contentType("text/html")
                .header("Cache-Control", equalTo("no-store"))
                .header("Referrer-Policy", equalTo("no-referrer"))
                .header("Content-Security-Policy", containsString("default-src 'none'"))
                .body(containsString("Cooperative &lt;one&gt;"))
                .body(not(containsString(visit.code())));

        Response pressed = press(visit);

        pressed.then().statusCode(200).body(containsString("You are signed in"));
        given().cookie(Person.COOKIE, pressed.cookie(Person.COOKIE))
                .header("X-Requested-With", "test")
                .post("/api/v1/auth/refresh")
                .then()
                .statusCode(200);
        press(visit).then().statusCode(410).body(containsString("Begin again"));
    }

    @Test
    void whoHasNotSignedInThereIsTold() {
        given().queryParam("error", "access_denied")
                .queryParam("state", "x")
                .get(PAGE)
                .then()
                .statusCode(400)
                .contentType("text/html")
                .body(containsString("You are not signed in"));
    }

    @Test
    void whoBeganInTheAppGoesOnThere() {
        fromApp()
                .queryParam("code", "a+b/c")
                .queryParam("state", "d")
                .get(PAGE)
                .then()
                .statusCode(303)
                .header("Location", equalTo("/signing-in#code=a%2Bb%2Fc&state=d"))
                .header("Cache-Control", equalTo("no-store"));
        fromApp()
                .queryParam("error", "access_denied")
                .get(PAGE)
                .then()
                .statusCode(303)
                .header("Location", equalTo("/signing-in"));
    }

    @Test
    void aCodeOf16384CharactersWorksOnThePageAndInTheApp() {
        press(withCodeOf(16_384)).then().statusCode(200).body(containsString("You are signed in"));

        ProviderVisit visit = withCodeOf(16_384);
        fromApp()
                .queryParam("code", visit.code())
                .queryParam("state", "d")
                .get(PAGE)
                .then()
                .statusCode(303)
                .header("Location", equalTo("/signing-in#code=" + visit.code() + "&state=d"));
        visit.finish().then().statusCode(200);
        withCodeOf(16_384).link(Person.create(), Person.PASSWORD).then().statusCode(201);
        withCodeOf(16_385).finish().then().statusCode(400);
    }

    private ProviderVisit withCodeOf(int length) {
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());
        return new ProviderVisit(
                visit.ticket(), provider.lengthened(visit.code(), length), visit.state());
    }

    private static RequestSpecification fromApp() {
        return given().redirects().follow(false).cookie("dao_sign_in_app", "1");
    }

    private static Response press(ProviderVisit visit) {
        return back(visit).contentType(ContentType.URLENC).formParam("confirm", "yes").post(PAGE);
    }

    private static RequestSpecification back(ProviderVisit visit) {
        return given().cookie(COOKIE, visit.ticket())
                .queryParam("code", visit.code())
                .queryParam("state", visit.state());
    }
}
