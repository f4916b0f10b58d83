package com.rechain.dao.user.identity.oidc;

import static com.rechain.dao.user.support.Person.PASSWORD;
import static com.rechain.dao.user.support.signin.ProviderVisit.COOKIE;
import static com.rechain.dao.user.support.signin.ProviderVisit.newPerson;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.ProviderStub;
import com.rechain.dao.user.support.signin.ProviderStubResource;
import com.rechain.dao.user.support.signin.ProviderVisit;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.Cookie;
import io.restassured.response.Response;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** People sign in with a provider, and only who has signed in there. */
@QuarkusTest
@WithTestResource(ProviderStubResource.class)
class ProviderSignInIT {
    ProviderStub provider;

    @AfterEach
    void repairTheProvider() {
        provider.setAway(false);
        provider.signWithForeignKey(false);
    }

    @Test
    void theOfferNamesTheProvider() {
        given().get("/api/v1/auth/oidc")
                .then()
                .statusCode(200)
                .body("offered", equalTo(true))
                .body("name", equalTo(ProviderStubResource.NAME));
    }

    @Test
    void theBrowserIsSentToTheProviderAndGetsACookie() {
        Response begun = given().post("/api/v1/auth/oidc/begin");

        begun.then().statusCode(200).header("Cache-Control", equalTo("no-store"));
        Map<String, String> request =
                ProviderStub.parameters(URI.create(begun.path("url")).getRawQuery());
        assertThat(request)
                .containsEntry("theme", "plain")
                .containsEntry("response_type", "code")
                .containsEntry("scope", "openid profile email")
                .containsEntry(
                        "redirect_uri", ProviderStubResource.PUBLIC_URL + "/sign-in/callback");
        Cookie cookie = begun.detailedCookie(COOKIE);
        assertThat(cookie.isHttpOnly()).isTrue();
        assertThat(cookie.getSameSite()).isEqualTo("Strict");
        assertThat(begun.<String>path("url")).doesNotContain(cookie.getValue());
    }

    @Test
    void theFirstSignInCreatesAnAccountAndTheNextOnesOpenIt() {
        Map<String, Object> claims = newPerson();

        Response first = ProviderVisit.of(provider, claims).finish();

        first.then()
                .statusCode(200)
                .cookie(COOKIE, "")
                .cookie(Person.COOKIE, notNullValue())
                .body("tokenType", equalTo("Bearer"))
                .body("user.handle", equalTo(claims.get("preferred_username")))
                .body("user.displayName", equalTo("Ada Lovelace"))
                .body("user.locale", equalTo("en-GB"))
                .body("user.email", equalTo(claims.get("email")))
                .body("user.emailVerifiedAt", notNullValue());
        given().header("Authorization", "Bearer " + first.path("accessToken"))
                .get("/api/v1/users/me")
                .then()
                .statusCode(200);

        // Only issuer and subject identify a person. All else may change at the provider.
        claims.put("preferred_username", "renamed");
        claims.put("email", Person.newHandle() + "@example.org");
        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user", equalTo(first.path("user")));
    }

    static Stream<Arguments> forgedTokens() {
        Consumer<JwtClaims> nonce = token -> token.setStringClaim("nonce", "another");
        Consumer<JwtClaims> audience = token -> token.setAudience("another platform");
        Consumer<JwtClaims> issuer = token -> token.setIssuer("https://login.example.org");
        Consumer<JwtClaims> expiry = token -> token.setExpirationTimeMinutesInTheFuture(-5);
        return Stream.of(
                Arguments.of("nonce", nonce),
                Arguments.of("audience", audience),
                Arguments.of("issuer", issuer),
                Arguments.of("expiry", expiry));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forgedTokens")
    void anIdTokenThatIsNotForThisSignInIsRefused(String what, Consumer<JwtClaims> forge) {
        ProviderVisit.of(provider, newPerson(), forge)
                .finish()
                .then()
                .statusCode(401)
                .body("code", equalTo("identity-not-proved"));
    }

    @Test
    void anIdTokenNeedsTheSignatureOfTheProvider() {
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());
        provider.signWithForeignKey(true);

        visit.finish().then().statusCode(401).body("code", equalTo("identity-not-proved"));
    }

    @Test
    void aCodeThatTheProviderDoesNotKnowIsRefused() {
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());

        new ProviderVisit(visit.ticket(), "guessed", visit.state())
                .finish()
                .then()
                .statusCode(401)
                .body("code", equalTo("identity-not-proved"));
    }

    @Test
    void keysAreLoadedAgainAfterTheProviderHasChangedThem() {
        ProviderVisit.of(provider, newPerson()).finish().then().statusCode(200);

        provider.changeKey();

        ProviderVisit.of(provider, newPerson()).finish().then().statusCode(200);
    }

    @Test
    void aSignInWorksOnce() {
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());
        visit.finish().then().statusCode(200);

        visit.finish().then().statusCode(410).body("code", equalTo("sign-in-closed"));
    }

    /** Otherwise a stranger could sign people in to an account of the stranger's. */
    @Test
    void aSignInIsWorthNothingInAnotherBrowser() {
        ProviderVisit stranger = ProviderVisit.of(provider, newPerson());
        ProviderVisit victim = ProviderVisit.of(provider, newPerson());

        for (String ticket : new String[] {victim.ticket(), "none", ""}) {
            new ProviderVisit(ticket, stranger.code(), stranger.state())
                    .finish()
                    .then()
                    .statusCode(410)
                    .body("code", equalTo("sign-in-closed"));
        }
        new ProviderVisit(victim.ticket(), stranger.code(), victim.state())
                .finish()
                .then()
                .statusCode(401);
    }

    @Test
    void aSuspendedAccountCannotBeOpened() {
        Map<String, Object> claims = newPerson();
        UUID id = signedIn(claims);
        new InternalApi().suspend(id, "Spam").then().statusCode(204);

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(403)
                .body("code", equalTo("account-suspended"));
    }

    @Test
    void closingAnAccountRemovesItsIdentities() {
        Map<String, Object> claims = newPerson();
        Response first = ProviderVisit.of(provider, claims).finish();
        given().header("Authorization", "Bearer " + first.path("accessToken"))
                .delete("/api/v1/users/me")
                .then()
                .statusCode(204);

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.id", not(equalTo(first.<String>path("user.id"))));
    }

    @Test
    void whileTheProviderIsAwayOnlySignInsWithItFail() {
        Person ada = Person.create();
        ProviderVisit visit = ProviderVisit.of(provider, newPerson());
        provider.setAway(true);

        visit.finish()
                .then()
                .statusCode(503)
                .header("Retry-After", notNullValue())
                .body("code", equalTo("unavailable"));
        Person.signIn(ada.email(), PASSWORD, ada.address()).then().statusCode(200);

        provider.setAway(false);
        visit.finish().then().statusCode(200);
    }

    private UUID signedIn(Map<String, ?> claims) {
        Response response = ProviderVisit.of(provider, claims).finish();
        response.then().statusCode(200);
        return UUID.fromString(response.path("user.id"));
    }
}
