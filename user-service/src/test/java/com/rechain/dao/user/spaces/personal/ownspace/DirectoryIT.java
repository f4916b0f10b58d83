package com.rechain.dao.user.spaces.personal.ownspace;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People find their spaces, other spaces and each other. */
@QuarkusTest
class DirectoryIT {
    @Test
    void theOverviewOfASpaceHasItsSettingsAndMyMembership() {
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = ada.founds("PUBLIC");
        ben.joins(space);
        ada.puts(space, ben, Map.of("weight", "7"));
        String slug = fresh().get("/api/v1/spaces/{id}", space).path("slug");

        fresh(ben.asks())
                .get("/api/v1/spaces/{slug}/overview", slug)
                .then()
                .statusCode(200)
                .header("Cache-Control", CacheControlValues.FOR_THE_CALLER)
                .body("space.id", equalTo(space.toString()))
                .body(
                        "settings",
                        equalTo(fresh().get("/api/v1/spaces/{id}/settings", space).path("")))
                .body("membership.role", equalTo("MEMBER"))
                .body("membership.weight", equalTo("7"));
        fresh().get("/api/v1/spaces/{id}/overview", space)
                .then()
                .statusCode(200)
                .header("Cache-Control", CacheControlValues.FOR_EVERYONE)
                .header("Cache-Tag", "space:" + space)
                .body("membership", equalTo(null));
        fresh().get("/api/v1/spaces/{id}/overview", ada.founds("PRIVATE")).then().statusCode(404);
        fresh().get("/api/v1/spaces/-/overview").then().statusCode(404);
    }

    @Test
    void mySpacesComeWithMyRoleAndWeight() {
        Person ada = Person.create();
        Person ben = Person.create();
        UUID own = ada.founds("PRIVATE");
        UUID other = ben.founds("PUBLIC");
        UUID left = ben.founds("PUBLIC");
        ada.joins(other);
        ben.puts(other, ada, Map.of("weight", "7"));
        ada.joins(left);
        ada.asks().post("/api/v1/spaces/{id}/leave", left).then().statusCode(204);

        fresh(ada.asks())
                .get("/api/v1/users/me/spaces")
                .then()
                .statusCode(200)
                .body("items.space.id", contains(other.toString(), own.toString()))
                .body("items.role", contains("MEMBER", "OWNER"))
                .body("items.weight", contains("7", "1"));
        Response first = fresh(ada.asks()).get("/api/v1/users/me/spaces?limit=1");
        first.then().body("items", hasSize(1)).body("nextCursor", notNullValue());
        fresh(ada.asks())
                .queryParam("cursor", first.<String>path("nextCursor"))
                .get("/api/v1/users/me/spaces")
                .then()
                .body("items.space.id", contains(own.toString()));
    }

    @Test
    void publicSpacesAreFoundByAPartOfTheirName() {
        Person ada = Person.create();
        String word = Person.newHandle().substring(2);
        String found = founds(ada, "Café " + word + " am See", "PUBLIC");
        founds(ada, "Café " + word + " im Keller", "UNLISTED");
        founds(ada, "Anything else", "PUBLIC");

        for (String part : new String[] {word.toUpperCase(Locale.ROOT), "cafe " + word}) {
            fresh().queryParam("q", part)
                    .get("/api/v1/spaces")
                    .then()
                    .statusCode(200)
                    .body("items.id", contains(found));
        }
        fresh().queryParam("q", word + "%").get("/api/v1/spaces").then().body("items", hasSize(0));
        fresh().queryParam("q", "x".repeat(101)).get("/api/v1/spaces").then().statusCode(400);
    }

    @Test
    void membersAreFoundByNameAndHandle() {
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = ada.founds("PUBLIC");
        ben.joins(space);
        ben.sends(Map.of("displayName", "José Ångström"))
                .header("If-Match", "*")
                .patch("/api/v1/users/me")
                .then()
                .statusCode(200);

        for (String part : new String[] {"jose", "ANGSTR", ben.handle()}) {
            fresh().queryParam("q", part)
                    .get("/api/v1/spaces/{id}/members", space)
                    .then()
                    .body("items.userId", contains(ben.id().toString()));
        }
    }

    @Test
    void peopleAreFoundByHandleOrIds() {
        Person ada = Person.create();
        Person ben = Person.create();

        fresh().queryParam("handle", ada.handle().toUpperCase(Locale.ROOT))
                .get("/api/v1/users")
                .then()
                .statusCode(200)
                .body("items.id", contains(ada.id().toString()))
                .body("items[0].email", equalTo(null));
        fresh().queryParam("id", ada.id(), ben.id(), Ids.next())
                .get("/api/v1/users")
                .then()
                .body("items.handle", containsInAnyOrder(ada.handle(), ben.handle()));
        fresh().queryParam("handle", Person.newHandle())
                .get("/api/v1/users")
                .then()
                .body("items", hasSize(0));
        fresh().get("/api/v1/users").then().statusCode(400);
        fresh().queryParam("id", "ada").get("/api/v1/users").then().statusCode(400);
    }

    private static String founds(Person founder, String name, String visibility) {
        return founder.sends(
                        Map.of("slug", Person.newHandle(), "name", name, "visibility", visibility))
                .post("/api/v1/spaces")
                .path("id");
    }
}
