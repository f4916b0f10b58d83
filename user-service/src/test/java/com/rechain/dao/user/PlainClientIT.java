package com.rechain.dao.user;

import static com.rechain.dao.user.support.SpaceSettings.settings;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.backing.PausedReplica;
import com.rechain.dao.user.support.DelegatingMembers;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.SpaceSettings;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Clients that only send an access token read their own writes, even if the replica is behind. */
@QuarkusTest
class PlainClientIT {
    private static final String SPACE = "/api/v1/spaces/{id}";

    BackingServices backing;

    @Test
    void accountsAndProfilesAreReadBack() {
        try (PausedReplica _ = new PausedReplica(backing)) {
            Person ada = Person.create();
            read(ada, "/api/v1/users/me").statusCode(200);
            read(ada, "/api/v1/users/{id}", ada.id()).statusCode(200);

            ada.sends(Map.of("displayName", "Countess"))
                    .header("If-Match", "*")
                    .patch("/api/v1/users/me")
                    .then()
                    .statusCode(200);
            read(ada, "/api/v1/users/me").body("displayName", equalTo("Countess"));
            read(ada, "/api/v1/users/{id}", ada.id()).body("displayName", equalTo("Countess"));
        }
    }

    @Test
    void spacesAndTheirMembersAreReadBack() {
        Person ada = Person.create();
        Person ben = Person.create();
        try (PausedReplica _ = new PausedReplica(backing)) {
            UUID space = ada.founds("PUBLIC");
            read(ada, SPACE, space).statusCode(200);
            read(ada, "/api/v1/spaces").body("items.id", hasItem(space.toString()));

            ben.joins(space).then().statusCode(201);
            read(ben, SPACE + "/members", space).body("items", hasSize(2));
            read(ben, SPACE + "/power/" + ben.id(), space).body("weight", equalTo("1"));
        }
    }

    @Test
    void settingsAndDelegationsAreReadBack() {
        DelegatingMembers members = DelegatingMembers.create();
        Person ada = members.ada();
        UUID space = SpaceSettings.aUsableSpace(ada);
        try (PausedReplica _ = new PausedReplica(backing)) {
            members.gives(members.ben(), DelegatingMembers.SPACE, Map.of(ada, 10_000))
                    .then()
                    .statusCode(200);
            read(members.ben(), SPACE + "/delegations", members.space()).body("items", hasSize(1));

            SpaceSettings.set(ada, space, "*", settings()).then().statusCode(200);
            read(ada, SPACE + "/settings", space)
                    .body("settings.proposing.threshold", equalTo("10"));
        }
    }

    private static ValidatableResponse read(Person reader, String path, Object... values) {
        return reader.asks().get(path, values).then();
    }
}
