package com.rechain.dao.user.identity.oidc;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static com.rechain.dao.user.support.signin.ProviderVisit.newPerson;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.ProviderStub;
import com.rechain.dao.user.support.signin.ProviderStubResource;
import com.rechain.dao.user.support.signin.ProviderVisit;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An address that the provider has verified counts like one that was confirmed by a mail. */
@QuarkusTest
@WithTestResource(ProviderStubResource.class)
class ProvedAddressIT {
    ProviderStub provider;
    @Inject Mailbox mailbox;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAccountThatHasConfirmedTheAddressIsNotTakenOver(boolean verified) {
        Person ada = Person.create();
        mailbox.confirms(ada);
        Map<String, Object> claims = newPerson();
        claims.put("email", ada.email());
        claims.put("email_verified", verified);

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(409)
                .body("code", equalTo("email-taken"));

        ada.asks().get("/api/v1/users/me").then().body("email", equalTo(ada.email()));
        fresh().get("/api/v1/users/" + ada.id()).then().body("handle", equalTo(ada.handle()));
    }

    @Test
    void aVerifiedAddressMovesAwayFromAnAccountThatOnlyClaimsIt() {
        Person stranger = Person.create();
        Map<String, Object> claims = newPerson();
        claims.put("email", stranger.email());

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.id", not(equalTo(stranger.id().toString())))
                .body("user.email", equalTo(stranger.email()))
                .body("user.emailVerifiedAt", notNullValue());

        stranger.asks()
                .get("/api/v1/users/me")
                .then()
                .body("email", equalTo(stranger.id() + "@no-address.invalid"));
        // The new account needs no mail to confirm the address.
        UUID link = mailbox.links(stranger.email(), LinkKind.CONFIRM_ADDRESS).getFirst();
        mailbox.api().link(link).then().body("state", equalTo("REVOKED"));
    }

    @Test
    void aVerifiedAddressTakesOverTheMembershipThatIsKeptForIt() {
        Person owner = Person.create();
        UUID space = owner.founds("PRIVATE");
        String finn = owner.adds(space, Map.of("name", "Finn")).toString();
        Map<String, Object> claims = newPerson();
        owner.sends(Map.of("email", claims.get("email")))
                .put("/api/v1/spaces/{id}/addressless-members/{finn}/address", space, finn)
                .then()
                .statusCode(204);

        claims.put("email_verified", false);
        ProviderVisit.of(provider, claims).finish().then().body("user.id", not(equalTo(finn)));
        claims.put("email_verified", true);
        for (int time = 1; time <= 2; time++) {
            ProviderVisit.of(provider, claims).finish().then().body("user.id", equalTo(finn));
        }
    }

    @Test
    void anUnverifiedAddressProvesNothingUntilItIsConfirmed() {
        Person stranger = Person.create();
        Map<String, Object> claims = newPerson();
        claims.put("email", stranger.email());
        claims.put("email_verified", false);

        Response first = ProviderVisit.of(provider, claims).finish();

        first.then().statusCode(200).body("user.emailVerifiedAt", equalTo(null));
        stranger.asks().get("/api/v1/users/me").then().body("email", equalTo(stranger.email()));

        claims.put("email_verified", true);
        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.id", equalTo(first.<String>path("user.id")))
                .body("user.email", equalTo(stranger.email()))
                .body("user.emailVerifiedAt", notNullValue());
    }

    @Test
    void aPersonWithoutAnAddressGetsAnAccountAndLaterTheAddress() {
        Map<String, Object> claims = newPerson();
        Object address = claims.remove("email");

        Response first = ProviderVisit.of(provider, claims).finish();

        String id = first.path("user.id");
        first.then()
                .statusCode(200)
                .body("user.email", equalTo(id + "@no-address.invalid"))
                .body("user.emailVerifiedAt", equalTo(null));

        claims.put("email", address);
        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.id", equalTo(id))
                .body("user.email", equalTo(address));
    }

    @Test
    void aNewPersonGetsAnotherHandleIfTheirsIsTaken() {
        Person ada = Person.create();
        Map<String, Object> claims = newPerson();
        claims.put("preferred_username", ada.handle());

        ProviderVisit.of(provider, claims)
                .finish()
                .then()
                .statusCode(200)
                .body("user.handle", equalTo(ada.handle() + "-2"));
    }
}
