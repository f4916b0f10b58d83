package com.rechain.dao.notification.routing.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what single people are told, and how they read it. */
@QuarkusTest
class PersonalNewsIT {
    FakeUserService users;

    private final UUID ada = UUID.randomUUID();
    private final UUID ben = UUID.randomUUID();
    private final UUID owner = UUID.randomUUID();
    private FakeSpace space;
    private final Events events = new Events();

    @BeforeEach
    void aSpace() {
        space = users.aSpace();
        events.spaces().spaceCreated(space.id(), owner, "Harbour");
    }

    @Test
    void anInvitationIsTold() {
        events.spaces().invited(space.id(), ada, owner, "Come aboard");

        assertThat(new Inbox(ada).awaitOne("INVITED"))
                .containsEntry("spaceId", space.id().toString())
                .containsEntry("actorId", owner.toString())
                .containsEntry("reason", "Come aboard");
    }

    @Test
    void aMemberIsToldWhatAnotherHasChanged() {
        events.spaces().changed(space.id(), ada, ada, "ADMIN", "1");
        events.spaces().changed(space.id(), ada, owner, "MEMBER", "125050");
        events.spaces().changed(space.id(), ada, owner, "MEMBER", "500");

        assertThat(new Inbox(ada).awaitOne("MEMBERSHIP_CHANGED"))
                .containsEntry("variant", "WEIGHT")
                .containsEntry("actorId", owner.toString())
                .containsEntry("change", Map.of("before", "1250.5", "after", "5"));
    }

    @Test
    void whoIsRefusedIsToldEachTime() {
        events.spaces().refused(space.id(), ada, owner);
        events.spaces().refused(space.id(), ada, owner);

        assertThat(new Inbox(ada).await("MODERATION", 2).getFirst())
                .containsEntry("variant", "REFUSED")
                .containsEntry("spaceId", space.id().toString());
    }

    @Test
    void newMembersAreToldOnceAndFoundersNotAtAll() {
        events.spaces().membership(space.id(), owner, "OWNER", "ACTIVE");
        events.spaces().joined(space.id(), ada);
        events.spaces().membership(space.id(), ada, "AUTHOR", "ACTIVE");
        events.spaces().joined(space.id(), ben);

        new Inbox(ben).awaitOne("JOINED");
        assertThat(new Inbox(ada).of("JOINED")).hasSize(1);
        assertThat(new Inbox(owner).of("JOINED")).isEmpty();
    }

    @Test
    void delegatesAreToldWhoGivesThemWeightAndWhoTakesItBack() {
        events.spaces().delegated(space.id(), ada, List.of(ben));
        assertThat(new Inbox(ben).awaitOne("DELEGATION"))
                .containsEntry("variant", "GIVEN")
                .containsEntry("actorId", ada.toString());

        events.spaces().delegated(space.id(), ada, List.of(ben, owner));
        events.spaces().delegated(space.id(), ada, List.of());
        assertThat(new Inbox(ben).await("DELEGATION", 2).getFirst())
                .containsEntry("variant", "TAKEN_BACK");

        // Leaving ends a delegation without an event of its own.
        events.spaces().delegated(space.id(), ada, List.of(ben));
        events.spaces().membership(space.id(), ada, "MEMBER", "LEFT");
        assertThat(new Inbox(ben).await("DELEGATION", 4).getFirst())
                .containsEntry("variant", "TAKEN_BACK");
    }

    @Test
    void aReplyThatMentionsItsReaderIsToldOnce() {
        UUID proposal = UUID.randomUUID();
        UUID carl = space.aMember(1);
        UUID stranger = UUID.randomUUID();
        UUID parent = space.aMember(1);
        users.people().name(carl, "carl");
        users.people().name(parent, "parent");
        users.people().name(stranger, "stranger");
        events.proposals()
                .published(proposal, space.id(), owner, "Paint the boathouse", Events.inHours(5));

        events.comments()
                .commented(
                        proposal,
                        space.id(),
                        ada,
                        parent,
                        List.of("carl", "parent", "stranger", "nobody"));

        assertThat(new Inbox(carl).awaitOne("MENTION"))
                .containsEntry("proposalTitle", "Paint the boathouse");
        new Inbox(parent).awaitOne("REPLY");
        assertThat(new Inbox(parent).of("MENTION")).isEmpty();
        assertThat(new Inbox(stranger).of("MENTION")).isEmpty();
    }

    @Test
    void adminsAndTheAuthorAreToldOfAFailedAction() {
        UUID proposal = UUID.randomUUID();
        events.proposals()
                .published(proposal, space.id(), ada, "Paint the boathouse", Events.inHours(5));
        // The owner is known from another topic.
        events.spaces().joined(space.id(), ada);
        new Inbox(ada).awaitOne("JOINED");

        events.proposals().executionFailed(proposal, space.id(), "HTTP 500");

        assertThat(new Inbox(ada).awaitOne("EXECUTION_FAILED")).containsEntry("reason", "HTTP 500");
        new Inbox(owner).awaitOne("EXECUTION_FAILED");
    }

    @Test
    void aTrusteeIsAskedToOpenTheResultAndTheAuthorLearnsThatItWasNotOpened() {
        UUID proposal = UUID.randomUUID();
        events.proposals()
                .published(proposal, space.id(), ada, "Elect the board", Events.inHours(5));

        events.proposals().askedToOpen(proposal, space.id(), ben);
        events.proposals().canceled(proposal, space.id(), new UUID(0, 0), "Too few trustees.");

        assertThat(new Inbox(ben).awaitOne("TRUSTEE"))
                .containsEntry("variant", "OPEN")
                .containsEntry("proposalTitle", "Elect the board");
        assertThat(new Inbox(ada).awaitOne("RESULT"))
                .containsEntry("variant", "CANCELED")
                .containsEntry("reason", "Too few trustees.");
        assertThat(new Inbox(ada).of("MODERATION")).isEmpty();
    }

    @Test
    void notificationsAreReadPageByPageAndMarkedAsRead() {
        for (int i = 0; i < 3; i++) {
            events.spaces().invited(space.id(), ada, owner, "Number " + i);
        }
        List<Map<String, Object>> all = new Inbox(ada).await("INVITED", 3);

        Inbox inbox = new Inbox(ada);
        String cursor =
                inbox.request()
                        .get(Inbox.PATH + "?limit=2")
                        .then()
                        .statusCode(200)
                        .body("items", hasSize(2))
                        .body("items[0].reason", equalTo("Number 2"))
                        .body("unread", equalTo(3))
                        .extract()
                        .path("nextCursor");
        inbox.request()
                .get(Inbox.PATH + "?limit=2&cursor=" + cursor)
                .then()
                .body("items", hasSize(1))
                .body("items[0].reason", equalTo("Number 0"))
                .body("nextCursor", nullValue());

        inbox.request()
                .body(Map.of("ids", List.of(all.getFirst().get("id"))))
                .post(Inbox.PATH + "/read")
                .then()
                .statusCode(204);
        inbox.request().get(Inbox.PATH + "?unread=true").then().body("items", hasSize(2));

        inbox.request()
                .body(Map.of("until", all.getFirst().get("shownAt")))
                .post(Inbox.PATH + "/read")
                .then()
                .statusCode(204);
        inbox.request().get(Inbox.PATH).then().body("unread", equalTo(0)).body("items", hasSize(3));
    }

    @Test
    void nobodyReadsTheNotificationsOfOthers() {
        events.spaces().invited(space.id(), ada, owner, "Come aboard");
        Object id = new Inbox(ada).awaitOne("INVITED").get("id");

        new Inbox(ben)
                .request()
                .body(Map.of("ids", List.of(id)))
                .post(Inbox.PATH + "/read")
                .then()
                .statusCode(204);

        assertThat(new Inbox(ben).of("INVITED")).isEmpty();
        assertThat(new Inbox(ada).awaitOne("INVITED").get("readAt")).isNull();
        RestAssured.given().get(Inbox.PATH).then().statusCode(401);
    }

    @Test
    void unclearRequestsAreRefused() {
        Inbox inbox = new Inbox(ada);

        inbox.request().get(Inbox.PATH + "?limit=0").then().statusCode(400);
        inbox.request().get(Inbox.PATH + "?cursor=nonsense").then().statusCode(400);
        inbox.request().body("{}").post(Inbox.PATH + "/read").then().statusCode(400);
        inbox.request().body("{\"ids\":[]}").post(Inbox.PATH + "/read").then().statusCode(400);
    }
}
