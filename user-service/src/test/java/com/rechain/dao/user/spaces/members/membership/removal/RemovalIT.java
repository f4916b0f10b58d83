package com.rechain.dao.user.spaces.members.membership.removal;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.Parallel;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

/** Removals and bans have a reason, and hold. */
@QuarkusTest
class RemovalIT {
    BackingServices backing;

    @Test
    void whoWasRemovedComesBackOnlyIfAnOwnerAgreesAndWithoutTheWeight() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        charles.joins(space);
        owner.puts(space, charles, Map.of("weight", "9"));

        removes(owner, space, charles).then().statusCode(204);
        removes(owner, space, charles).then().statusCode(204);

        charles.joins(space).then().statusCode(409).body("code", equalTo("joining-by-request"));
        charles.sends(Map.of("message", "Sorry."))
                .post("/api/v1/spaces/{id}/join-requests", space)
                .then()
                .statusCode(201);
        owner.sends(Map.of())
                .post("/api/v1/spaces/{id}/join-requests/{user}/admit", space, charles.id())
                .then()
                .statusCode(201)
                .body("weight", equalTo("0"));
        charles.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        charles.joins(space).then().statusCode(201).body("weight", equalTo("0"));
    }

    @Test
    void aBanHoldsUntilItIsLifted() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        charles.joins(space);

        bans(owner, space, charles)
                .then()
                .statusCode(201)
                .body("userId", equalTo(charles.id().toString()))
                .body("reason", equalTo("Insults."));
        bans(owner, space, charles).then().statusCode(200);

        charles.joins(space).then().statusCode(409).body("code", equalTo("user-banned"));
        charles.sends(Map.of())
                .post("/api/v1/spaces/{id}/join-requests", space)
                .then()
                .statusCode(409)
                .body("code", equalTo("user-banned"));
        owner.puts(space, charles, Map.of("role", "MEMBER")).then().statusCode(409);
        owner.sends(Map.of("handle", charles.handle()))
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(409)
                .body("code", equalTo("user-banned"));
        listed(owner, space).then().body("items.userId", contains(charles.id().toString()));

        owner.asks()
                .delete("/api/v1/spaces/{id}/bans/{user}", space, charles.id())
                .then()
                .statusCode(204);
        listed(owner, space).then().body("items", hasSize(0));
        charles.joins(space).then().statusCode(409).body("code", equalTo("joining-by-request"));
        owner.puts(space, charles, Map.of("role", "MEMBER")).then().statusCode(202);
        charles.joins(space).then().statusCode(201).body("weight", equalTo("0"));
    }

    @Test
    void aPersonWhoNeverWasAMemberCanBeBanned() {
        Person owner = Person.create();
        Person stranger = Person.create();
        UUID space = owner.founds("PUBLIC");

        bans(owner, space, stranger).then().statusCode(201);

        stranger.joins(space).then().statusCode(409).body("code", equalTo("user-banned"));
        fresh().get("/api/v1/spaces/{id}/members", space).then().body("items", hasSize(1));
    }

    @Test
    void adminsRemoveOnlyThoseWhoseRoleTheyCanChange() {
        Person owner = Person.create();
        Person admin = Person.create();
        Person member = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, admin, Map.of("role", "ADMIN"));
        member.joins(space);

        removes(member, space, admin).then().statusCode(403);
        removes(admin, space, owner).then().statusCode(403);
        removes(admin, space, admin).then().statusCode(403);
        removes(owner, space, owner).then().statusCode(403);
        fresh(member.asks()).get("/api/v1/spaces/{id}/bans", space).then().statusCode(403);
        removes(admin, space, member).then().statusCode(204);
        removes(owner, space, Person.create()).then().statusCode(404);
        owner.sends(Map.of("reason", " "))
                .delete("/api/v1/spaces/{id}/members/{user}", space, admin.id())
                .then()
                .statusCode(400);
    }

    @Test
    void ofTwoOwnersWhoRemoveEachOtherOneStays() throws Exception {
        Person ada = Person.create();
        Person charles = Person.create();
        UUID space = ada.founds("PUBLIC");
        ada.puts(space, charles, Map.of("role", "OWNER")).then().statusCode(201);

        List<Integer> statuses =
                Parallel.inParallel(
                        List.of(
                                () -> removes(ada, space, charles).statusCode(),
                                () -> removes(charles, space, ada).statusCode()));

        assertThat(statuses).containsExactlyInAnyOrder(204, 403);
        fresh().get("/api/v1/spaces/{id}/members", space).then().body("items", hasSize(1));
    }

    @Test
    void aRemovedAdminCannotComeBackByALinkOfTheirOwn() {
        Person owner = Person.create();
        Person admin = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, admin, Map.of("role", "ADMIN"));
        String token =
                admin.sends(Map.of("openLink", true))
                        .post("/api/v1/spaces/{id}/invitations", space)
                        .path("token");

        removes(owner, space, admin).then().statusCode(204);

        Person.create()
                .asks()
                .post("/api/v1/invitation-links/{token}", token)
                .then()
                .statusCode(409)
                .body("code", equalTo("invitation-closed"));
    }

    @Test
    void otherServicesLearnThatAMemberHasLeftAndWhy() {
        Person owner = Person.create();
        Person charles = Person.create();
        UUID space = owner.founds("PUBLIC");
        charles.joins(space);

        bans(owner, space, charles).then().statusCode(201);

        KafkaProbe events = new KafkaProbe(backing);
        ConsumerRecord<String, String> removed =
                events.await("user-events", "member.removed.v1", space);
        EventContract.assertKept("member.removed.v1", removed.value());
        assertThat(removed.value()).contains("\"banned\":true", "Insults.");
        ConsumerRecord<String, String> changed =
                events.await(
                        "user-events",
                        event ->
                                space.toString().equals(event.key())
                                        && KafkaProbe.type(event).equals("membership.changed.v1")
                                        && event.value().contains("\"state\":\"LEFT\""));
        EventContract.assertKept("membership.changed.v1", changed.value());
    }

    private static Response removes(Person editor, UUID space, Person member) {
        return editor.sends(Map.of("reason", "Moved away."))
                .delete("/api/v1/spaces/{id}/members/{user}", space, member.id());
    }

    private static Response bans(Person editor, UUID space, Person person) {
        return editor.sends(Map.of("userId", person.id(), "reason", "Insults."))
                .post("/api/v1/spaces/{id}/bans", space);
    }

    private static Response listed(Person editor, UUID space) {
        return fresh(editor.asks()).get("/api/v1/spaces/{id}/bans", space);
    }
}
