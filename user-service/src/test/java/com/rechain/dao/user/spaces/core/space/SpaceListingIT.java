package com.rechain.dao.user.spaces.core.space;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The directory and the start page follow the operator's choice, or else the size of spaces. */
@QuarkusTest
class SpaceListingIT {
    @Inject SpaceSizes sizes;
    @Inject Primary primary;

    private final String name = Person.newHandle();
    private Person ada;
    private Person operator;

    @BeforeEach
    void signIn() {
        ada = confirmed();
        operator = PlatformOperator.signedIn();
        Sql.of("UPDATE space_listing SET placement = 0, joined_members = 0").update(primary);
    }

    @Test
    void onlyConfirmedPeopleWhoJoinedByThemselvesRaiseASpace() {
        UUID padded = found();
        UUID real = found();
        UUID trial = found();
        for (int i = 0; i < 4; i++) {
            Person member = confirmed();
            member.joins(real);
            ada.puts(padded, member, Map.of("weight", "1"));
            Person.create().joins(padded);
        }
        ada.adds(padded, Map.of("name", "Grace Hopper"));
        sizes.countDue();
        List.of(padded, real, trial).forEach(id -> list(id, "BY_SIZE", false));

        Response first = fresh().get("/api/v1/spaces?ranked=true&limit=2&q=" + name);
        first.then()
                .body("items.id", contains(real.toString(), padded.toString()))
                .body("items.members", contains(5, 10));
        fresh().queryParam("cursor", first.<String>path("nextCursor"))
                .get("/api/v1/spaces?ranked=true&q=" + name)
                .then()
                .body("items.id", contains(trial.toString()));
        assertThat(showcase(false)).contains(real).doesNotContain(padded, trial);

        list(trial, "FEATURED", false).then().body("placement", equalTo("FEATURED"));
        assertThat(showcase(false)).containsExactly(trial);
        fresh().get("/api/v1/spaces?ranked=true")
                .then()
                .body("items[0].id", equalTo(trial.toString()));

        operator.sends(Map.of("reason", "Spam."))
                .put("/api/v1/operator/spaces/{id}/closure", trial);
        assertThat(showcase(false)).contains(real).doesNotContain(trial);
    }

    @Test
    void theOrganisationIsShownAloneAndOnlyIfItIsPublic() {
        UUID own = found();
        list(found(), "FEATURED", false);
        list(own, "ORGANISATION", false);
        assertThat(showcase(true)).containsExactly(own);

        list(ada.founds("PRIVATE"), "ORGANISATION", false);
        assertThat(showcase(true)).isEmpty();
    }

    @Test
    void aTokenHasOneOfficialSpace() {
        TokenApi token = TokenApi.minted(Map.of(TokenApi.address(1), 100));
        UUID copy = token.space(ada, Map.of());
        UUID real = token.space(ada, Map.of());
        list(copy, "BY_SIZE", true).then().body("official", equalTo(true));
        list(real, "BY_SIZE", true);
        list(real, "BY_SIZE", true);

        for (boolean ranked : List.of(true, false)) {
            fresh().get(
                            "/api/v1/spaces?token={token}&ranked={ranked}",
                            token.token().address(),
                            ranked)
                    .then()
                    .body("items.id", contains(real.toString(), copy.toString()));
        }
        fresh().get("/api/v1/spaces/{id}", real).then().body("official", equalTo(true));
        fresh().get("/api/v1/spaces/{id}", copy).then().body("official", nullValue());
        fresh(operator.asks())
                .get("/api/v1/operator/audit-log?kind=LISTING_CHANGED&spaceId=" + real)
                .then()
                .body("items.details.official", contains("true"));
    }

    @Test
    void badRequestsAreRefused() {
        UUID space = found();
        list(space, "BY_SIZE", true).then().statusCode(400);
        list(UUID.randomUUID(), "FEATURED", false).then().statusCode(404);
        ada.sends(Map.of("placement", "FEATURED", "official", false))
                .put("/api/v1/operator/spaces/{id}/listing", space)
                .then()
                .statusCode(403);
        fresh().get("/api/v1/spaces?token=kelp").then().statusCode(400);
    }

    private UUID found() {
        return UUID.fromString(
                ada.sends(Map.of("slug", Person.newHandle(), "name", name))
                        .post("/api/v1/spaces")
                        .path("id"));
    }

    private Person confirmed() {
        Person person = Person.create();
        Sql.of("UPDATE account SET email_verified_at = created_at WHERE id = ?", person.id())
                .update(primary);
        return person;
    }

    private Response list(UUID space, String placement, boolean official) {
        return operator.sends(Map.of("placement", placement, "official", official))
                .put("/api/v1/operator/spaces/{id}/listing", space);
    }

    private static List<UUID> showcase(boolean single) {
        Response shown = fresh().get("/api/v1/showcase");
        shown.then().body("singleOrganisation", equalTo(single));
        return shown.jsonPath().getList("spaces.id", UUID.class);
    }
}
