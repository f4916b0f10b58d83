package com.rechain.dao.user.spaces.members.membership;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People win no weight by leaving and joining, and are not added again without agreeing. */
@QuarkusTest
class ReturningMemberIT {
    @Inject Primary primary;

    @Test
    void aMemberWhoseWeightWasSetTo0StaysAt0HoweverOftenTheyJoinAgain() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        charles.joins(space).then().statusCode(201).body("weight", equalTo("1"));
        owner.puts(space, charles, Map.of("weight", "0")).then().statusCode(200);

        for (int round = 0; round < 3; round++) {
            leaves(charles, space);
            charles.joins(space).then().statusCode(201).body("weight", equalTo("0"));
        }
        owner.puts(space, charles, Map.of("weight", "5")).then().statusCode(200);
        leaves(charles, space);
        charles.joins(space).then().statusCode(201).body("weight", equalTo("1"));
    }

    @Test
    void aMemberWhoWasAddedWithWeight0ComesBackWithWeight0() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, charles, Map.of("weight", "0")).then().statusCode(201);

        leaves(charles, space);

        charles.joins(space).then().statusCode(201).body("weight", equalTo("0"));
    }

    @Test
    void whoHasLeftIsInvitedAndNotAdded() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PRIVATE");
        owner.puts(space, charles, Map.of("role", "MEMBER")).then().statusCode(201);
        leaves(charles, space);

        Response invited = owner.puts(space, charles, Map.of("role", "AUTHOR", "weight", "7"));
        invited.then()
                .statusCode(202)
                .body("state", equalTo("PENDING"))
                .body("userId", equalTo(charles.id().toString()));
        owner.puts(space, charles, Map.of("role", "AUTHOR", "weight", "7"))
                .then()
                .statusCode(202)
                .body("id", equalTo(invited.path("id")));

        fresh(owner.asks())
                .get("/api/v1/spaces/{id}/members", space)
                .then()
                .body("items", hasSize(1));
        charles.asks()
                .post("/api/v1/users/me/invitations/{id}/accept", invited.<String>path("id"))
                .then()
                .statusCode(201)
                .body("role", equalTo("AUTHOR"))
                .body("weight", equalTo("7"));
    }

    @Test
    void anOldInvitationDoesNotBringAWeightBack() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        Mailbox.markConfirmed(primary, charles.handle());
        for (String name : List.of("handle", "email")) {
            String value = name.equals("email") ? charles.email() : charles.handle();
            owner.sends(Map.of(name, value, "weight", "250"))
                    .post("/api/v1/spaces/{id}/invitations", space)
                    .then()
                    .statusCode(201);
        }
        charles.joins(space).then().statusCode(201).body("weight", equalTo("250"));
        owner.puts(space, charles, Map.of("weight", "0")).then().statusCode(200);

        leaves(charles, space);

        charles.joins(space).then().statusCode(201).body("weight", equalTo("0"));
    }

    @Test
    void whoHasDeclinedIsInvitedAndNotAdded() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        Response invitation =
                owner.sends(Map.of("userId", charles.id()))
                        .post("/api/v1/spaces/{id}/invitations", space);
        invitation.then().statusCode(201);
        charles.asks()
                .post("/api/v1/users/me/invitations/{id}/decline", invitation.<String>path("id"))
                .then()
                .statusCode(204);

        owner.puts(space, charles, Map.of("role", "MEMBER"))
                .then()
                .statusCode(202)
                .body("id", not(equalTo(invitation.path("id"))));
        fresh().get("/api/v1/spaces/{id}/members", space).then().body("items", hasSize(1));
    }

    @Test
    void aProposalInvitesWhoHasLeft() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        charles.joins(space);
        leaves(charles, space);

        new InternalApi()
                .role(space, charles.id(), "OWNER")
                .then()
                .statusCode(200)
                .body("result", not(nullValue()));

        fresh().get("/api/v1/spaces/{id}/members", space).then().body("items", hasSize(1));
        charles.joins(space).then().statusCode(201).body("role", equalTo("OWNER"));
    }

    private static void leaves(Person person, UUID space) {
        person.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
    }
}
