package com.rechain.dao.user.spaces.members.invitation;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** People become members by accepting invitations, with the role and weight that they offer. */
@QuarkusTest
class InvitationIT {
    private static final String OF_SPACE = "/api/v1/spaces/{id}/invitations";
    private static final String MINE = "/api/v1/users/me/invitations";

    BackingServices backing;

    @Inject Primary primary;

    @Test
    void anInvitedPersonAccepts() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PRIVATE");

        Response sent =
                invites(
                        owner,
                        space,
                        Map.of(
                                "handle", ada.handle(),
                                "role", "AUTHOR",
                                "weight", "250",
                                "message", "Do come."));
        sent.then().statusCode(201).body("kind", equalTo("ACCOUNT"));
        fresh(ada.asks())
                .get(MINE)
                .then()
                .body("items", hasSize(1))
                .body("items[0].space.id", equalTo(space.toString()))
                .body("items[0].message", equalTo("Do come."));
        answers(Person.create(), sent, "accept").then().statusCode(404);

        answers(ada, sent, "accept")
                .then()
                .statusCode(201)
                .body("role", equalTo("AUTHOR"))
                .body("weight", equalTo("250"));

        answers(ada, sent, "accept").then().statusCode(200).body("weight", equalTo("250"));
        answers(ada, sent, "decline").then().statusCode(409);
        fresh(ada.asks()).get(MINE).then().body("items", hasSize(0));
        listed(owner, space, "ACCEPTED").then().body("items", hasSize(1));
        listed(owner, space, "PENDING").then().body("items", hasSize(0));
        EventContract.assertKept(
                "member.invited.v1",
                new KafkaProbe(backing).await("user-events", "member.invited.v1", space).value());
    }

    @Test
    void decliningAgainChangesNothing() {
        Person owner = Person.create();
        Person ada = Person.create();
        Response sent = invites(owner, owner.founds("PUBLIC"), Map.of("userId", ada.id()));
        answers(ada, sent, "decline").then().statusCode(204);

        answers(ada, sent, "decline").then().statusCode(204);

        answers(ada, sent, "accept").then().statusCode(409);
    }

    @Test
    void anAddressProvesNothingBeforeItIsConfirmed() {
        Person owner = Person.create();
        Person chair = Person.create();
        UUID space = owner.founds("PUBLIC");
        Response sent = invites(owner, space, Map.of("email", chair.email(), "weight", "250"));
        sent.then().statusCode(201).body("kind", equalTo("ADDRESS"));

        fresh(chair.asks()).get(MINE).then().body("items", hasSize(0));
        answers(chair, sent, "accept").then().statusCode(404);
        Mailbox.markConfirmed(primary, chair.handle());

        fresh(chair.asks()).get(MINE).then().body("items", hasSize(1));
        answers(chair, sent, "accept").then().statusCode(201).body("weight", equalTo("250"));
    }

    @Test
    void anOpenLinkIsForNewcomers() {
        Person owner = Person.create();
        Person ada = Person.create();
        Person poor = Person.create();
        UUID space = owner.founds("PRIVATE");
        String token =
                invites(owner, space, Map.of("openLink", true, "weight", "3"))
                        .then()
                        .statusCode(201)
                        .extract()
                        .path("token");
        owner.puts(space, poor, Map.of("weight", "0")).then().statusCode(201);
        poor.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);

        fresh().get("/api/v1/invitation-links/{token}", token)
                .then()
                .statusCode(200)
                .body("space.id", equalTo(space.toString()));
        joins(ada, token).then().statusCode(201).body("weight", equalTo("3"));
        joins(ada, token).then().statusCode(200);
        joins(poor, token).then().statusCode(201).body("weight", equalTo("0"));

        listed(owner, space, "PENDING").then().body("items[0].uses", equalTo(2));
        joins(ada, token.substring(1) + "A").then().statusCode(404);
        invites(owner, space, Map.of("openLink", true, "role", "ADMIN")).then().statusCode(400);
    }

    @Test
    void anInvitationCanBeRevokedAndSentAgain() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        Response sent = invites(owner, space, Map.of("userId", ada.id()));
        String id = sent.path("id");

        owner.asks().post(OF_SPACE + "/{invitation}/resend", space, id).then().statusCode(429);
        expire(id);
        listed(owner, space, "EXPIRED").then().body("items.id", contains(id));
        answers(ada, sent, "accept").then().statusCode(409);
        owner.asks()
                .post(OF_SPACE + "/{invitation}/resend", space, id)
                .then()
                .statusCode(200)
                .body("state", equalTo("PENDING"));

        owner.asks().delete(OF_SPACE + "/{invitation}", space, id).then().statusCode(204);
        owner.asks().delete(OF_SPACE + "/{invitation}", space, id).then().statusCode(204);
        answers(ada, sent, "accept").then().statusCode(409);
        owner.asks().post(OF_SPACE + "/{invitation}/resend", space, id).then().statusCode(409);
        owner.asks().delete(OF_SPACE + "/{invitation}", space, Ids.next()).then().statusCode(404);
    }

    @Test
    void aChangedInvitationReplacesThePendingOne() {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        Response first = invites(owner, space, Map.of("userId", ada.id()));

        invites(owner, space, Map.of("userId", ada.id())).then().statusCode(200);
        invites(owner, space, Map.of("userId", ada.id(), "role", "AUTHOR")).then().statusCode(201);

        answers(ada, first, "accept").then().statusCode(409);
        fresh(ada.asks())
                .get(MINE)
                .then()
                .body("items", hasSize(1))
                .body("items[0].role", equalTo("AUTHOR"));
    }

    @Test
    void adminsOfferOnlyRolesThatTheyCanGive() {
        Person owner = Person.create();
        Person admin = Person.create();
        Person member = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.puts(space, admin, Map.of("role", "ADMIN"));
        member.joins(space);
        String ada = Person.create().handle();

        invites(admin, space, Map.of("handle", ada, "role", "ADMIN")).then().statusCode(403);
        invites(member, space, Map.of("handle", ada)).then().statusCode(403);
        fresh(member.asks()).get(OF_SPACE, space).then().statusCode(403);
        invites(admin, space, Map.of("handle", ada)).then().statusCode(201);

        invites(owner, space, Map.of("handle", member.handle()))
                .then()
                .statusCode(409)
                .body("code", equalTo("already-member"));
        invites(owner, space, Map.of("handle", Person.newHandle())).then().statusCode(404);
        invites(owner, space, Map.of("handle", ada, "openLink", true)).then().statusCode(400);
        invites(owner, space, Map.of()).then().statusCode(400);
        listed(owner, space, "LATER").then().statusCode(400).body("errors", notNullValue());
    }

    private static Response invites(Person editor, UUID space, Map<String, ?> invitation) {
        return editor.sends(invitation).post(OF_SPACE, space);
    }

    private static Response listed(Person editor, UUID space, String state) {
        return fresh(editor.asks()).queryParam("state", state).get(OF_SPACE, space);
    }

    private static Response answers(Person person, Response invitation, String how) {
        return person.asks().post(MINE + "/{id}/{how}", invitation.path("id"), how);
    }

    private static Response joins(Person person, String token) {
        return person.asks().post("/api/v1/invitation-links/{token}", token);
    }

    /** Moves an invitation into the past. */
    private void expire(String id) {
        Instant past = Instant.parse("2026-01-01T00:00:00Z");
        Sql.of("UPDATE invitation SET sent_at = ?, expires_at = ? WHERE id = ?")
                .with(past, past.plusSeconds(3_600), UUID.fromString(id))
                .update(primary);
    }
}
