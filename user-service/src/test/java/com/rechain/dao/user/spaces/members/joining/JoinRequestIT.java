package com.rechain.dao.user.spaces.members.joining;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A space says who may join it, apart from who may see it. */
@QuarkusTest
class JoinRequestIT {
    private static final String REQUESTS = "/api/v1/spaces/{id}/join-requests";

    BackingServices backing;

    @Test
    void ownersAdmitWhoHasAsked() {
        Person owner = Person.create();
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = spaceWith(owner, "REQUEST");

        ada.joins(space).then().statusCode(409).body("code", equalTo("joining-by-request"));
        asks(ada, space).then().statusCode(201).body("message", equalTo("Third floor."));
        asks(ada, space).then().statusCode(200);
        asks(ben, space).then().statusCode(201);
        list(owner, space)
                .then()
                .body("items.userId", contains(ada.id().toString(), ben.id().toString()));
        list(ada, space).then().statusCode(403);
        decide(ada, space, ada, "admit").then().statusCode(403);

        decide(owner, space, ada, "admit")
                .then()
                .statusCode(201)
                .body("role", equalTo("MEMBER"))
                .body("weight", equalTo("1"));
        decide(owner, space, ada, "admit").then().statusCode(200).body("weight", equalTo("1"));
        owner.asks().post(REQUESTS + "/{user}/refuse", space, ben.id()).then().statusCode(204);
        owner.asks().post(REQUESTS + "/{user}/refuse", space, ben.id()).then().statusCode(204);
        owner.asks().post(REQUESTS + "/{user}/refuse", space, ada.id()).then().statusCode(404);

        list(owner, space).then().body("items", hasSize(0));
        decide(owner, space, ben, "admit").then().statusCode(404);
        asks(ada, space).then().statusCode(409).body("code", equalTo("already-member"));
        ben.joins(space).then().statusCode(409);
        for (String type :
                List.of("member.requested.v1", "member.admitted.v1", "member.refused.v1")) {
            EventContract.assertKept(
                    type, new KafkaProbe(backing).await("user-events", type, space).value());
        }
    }

    @Test
    void aRequestCanBeWithdrawn() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = spaceWith(owner, "REQUEST");
        asks(ada, space).then().statusCode(201);

        ada.asks().delete(REQUESTS + "/me", space).then().statusCode(204);
        ada.asks().delete(REQUESTS + "/me", space).then().statusCode(204);

        list(owner, space).then().body("items", hasSize(0));
        asks(ada, space).then().statusCode(201);
    }

    @Test
    void aSpaceForInvitedPeopleIsStillPublic() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = spaceWith(owner, "INVITATION");

        fresh().get("/api/v1/spaces/{id}", space)
                .then()
                .statusCode(200)
                .body("joining", equalTo("INVITATION"));
        ada.joins(space).then().statusCode(409).body("code", equalTo("joining-by-invitation"));
        asks(ada, space).then().statusCode(409).body("code", equalTo("joining-by-invitation"));
        owner.sends(Map.of("userId", ada.id(), "role", "AUTHOR"))
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(201);
        ada.joins(space).then().statusCode(201).body("role", equalTo("AUTHOR"));
    }

    @Test
    void aRequestDoesNotComeBackWhenAMembershipOrABanEnds() {
        Person owner = Person.create();
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = spaceWith(owner, "REQUEST");
        asks(ada, space).then().statusCode(201);
        asks(ben, space).then().statusCode(201);

        owner.puts(space, ada, Map.of("role", "MEMBER")).then().statusCode(201);
        ada.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        owner.sends(Map.of("userId", ben.id(), "reason", "Spam."))
                .post("/api/v1/spaces/{id}/bans", space)
                .then()
                .statusCode(201);
        owner.asks()
                .delete("/api/v1/spaces/{id}/bans/{user}", space, ben.id())
                .then()
                .statusCode(204);

        list(owner, space).then().body("items", hasSize(0));
        decide(owner, space, ada, "admit").then().statusCode(404);
        asks(ada, space).then().statusCode(201);
        decide(owner, space, ada, "admit").then().statusCode(201);
    }

    @Test
    void aSpaceIsOpenUnlessItSaysOtherwise() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");

        fresh().get("/api/v1/spaces/{id}", space).then().body("joining", equalTo("OPEN"));
        asks(ada, space).then().statusCode(409).body("code", equalTo("state-conflict"));
        ada.joins(space).then().statusCode(201);
        owner.sends(Map.of("joining", "REQUEST"))
                .header("If-Match", "*")
                .patch("/api/v1/spaces/{id}", space)
                .then()
                .statusCode(200)
                .body("joining", equalTo("REQUEST"));
        Person.create().joins(space).then().statusCode(409);
    }

    private static UUID spaceWith(Person owner, String joining) {
        Response space =
                owner.sends(Map.of("slug", Person.newHandle(), "name", "Us", "joining", joining))
                        .post("/api/v1/spaces");
        space.then().statusCode(201).body("joining", equalTo(joining));
        return UUID.fromString(space.path("id"));
    }

    private static Response asks(Person person, UUID space) {
        return person.sends(Map.of("message", "Third floor.")).post(REQUESTS, space);
    }

    private static Response list(Person person, UUID space) {
        return fresh(person.asks()).get(REQUESTS, space);
    }

    private static Response decide(Person editor, UUID space, Person person, String how) {
        return editor.sends(Map.of()).post(REQUESTS + "/{user}/{how}", space, person.id(), how);
    }
}
