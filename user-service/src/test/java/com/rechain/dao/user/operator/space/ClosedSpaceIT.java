package com.rechain.dao.user.operator.space;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.user.support.InternalApi;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A closed space can be read, but not grow. */
@QuarkusTest
class ClosedSpaceIT {
    private static final String SPACE = "/api/v1/spaces/{id}";
    private static final String SPACES = "/api/v1/operator/spaces";
    private static final String CLOSURE = SPACES + "/{id}/closure";

    BackingServices backing;

    private Person operator;
    private Person owner;
    private UUID space;

    @BeforeEach
    void foundSpace() {
        operator = PlatformOperator.signedIn();
        owner = Person.create();
        space = owner.founds("PUBLIC");
    }

    @Test
    void theSpaceShowsThatItIsClosedAndWhy() {
        fresh().get(SPACE, space)
                .then()
                .body("closed", equalTo(false))
                .body("closedReason", nullValue());

        closes().then()
                .statusCode(200)
                .body("closed", equalTo(true))
                .body("closedReason", equalTo("Sells watches."))
                .body("members", equalTo(1));

        fresh().get(SPACE, space)
                .then()
                .statusCode(200)
                .body("closed", equalTo(true))
                .body("closedReason", equalTo("Sells watches."));
        fresh().get(SPACE + "/members", space).then().statusCode(200).body("items", hasSize(1));
        fresh(owner.asks())
                .get("/api/v1/users/me/spaces")
                .then()
                .body("items[0].space.closed", equalTo(true));
    }

    @Test
    void nobodyJoinsOrIsInvited() {
        Person ada = Person.create();
        Person invited = Person.create();
        Person former = Person.create();
        former.joins(space).then().statusCode(201);
        former.asks().post(SPACE + "/leave", space).then().statusCode(204);
        invites(invited).then().statusCode(201);
        String link =
                owner.sends(Map.of("openLink", true))
                        .post(SPACE + "/invitations", space)
                        .path("token");

        closes().then().statusCode(200);

        refused(ada.joins(space));
        refused(invited.joins(space));
        refused(ada.asks().post("/api/v1/invitation-links/{token}", link));
        refused(owner.puts(space, ada, Map.of("role", "MEMBER")));
        refused(owner.puts(space, former, Map.of("role", "MEMBER")));
        refused(invites(ada));
        refused(
                owner.asks()
                        .contentType("text/csv")
                        .body("handle\n" + ada.handle() + "\n")
                        .post(SPACE + "/invitation-lists", space));
        fresh().get(SPACE + "/members", space).then().body("items", hasSize(1));
    }

    @Test
    void nobodyAsksToJoinOrIsAdmitted() {
        Person early = Person.create();
        owner.sends(Map.of("joining", "REQUEST")).header("If-Match", "*").patch(SPACE, space);
        asksToJoin(early).then().statusCode(201);

        closes().then().statusCode(200);

        refused(asksToJoin(Person.create()));
        refused(
                owner.sends(Map.of())
                        .post(SPACE + "/join-requests/{user}/admit", space, early.id()));
        // The request still waits.
        fresh(owner.asks()).get(SPACE + "/join-requests", space).then().body("items", hasSize(1));
    }

    @Test
    void itsMembersStayAndCanLeave() {
        Person ada = Person.create();
        ada.joins(space).then().statusCode(201);

        closes().then().statusCode(200);

        owner.puts(space, ada, Map.of("weight", "7")).then().statusCode(200);
        ada.asks().post(SPACE + "/leave", space).then().statusCode(204);
    }

    @Test
    void reopeningRestoresTheSpace() {
        Person invited = Person.create();
        invites(invited).then().statusCode(201);
        closes().then().statusCode(200);
        closes().then().statusCode(200);

        operator.asks()
                .delete(CLOSURE, space)
                .then()
                .statusCode(200)
                .body("closed", equalTo(false))
                .body("closedReason", nullValue());
        operator.asks().delete(CLOSURE, space).then().statusCode(200);

        invited.joins(space).then().statusCode(201);
        fresh().get(SPACE, space).then().body("closed", equalTo(false));
    }

    @Test
    void otherServicesLearnIt() {
        InternalApi internal = new InternalApi();
        internal.publishing(space, owner.id(), Instant.now(), List.of())
                .then()
                .body("closedReason", nullValue())
                .body("mostOpenProposals", equalTo(100_000));

        closes().then().statusCode(200);

        internal.publishing(space, owner.id(), Instant.now(), List.of())
                .then()
                .body("closedReason", equalTo("Sells watches."));
        String event =
                new KafkaProbe(backing)
                        .await("user-events", "space.settings-changed.v1", space)
                        .value();
        EventContract.assertKept("space.settings-changed.v1", event);
        assertThat(event).contains("\"closedReason\":\"Sells watches.\"", "\"version\":1");
    }

    @Test
    void operatorsFindPrivateSpacesToo() {
        UUID hidden = owner.founds("PRIVATE");
        String id = hidden.toString();

        operator.asks()
                .get(SPACES + "/{id}", hidden)
                .then()
                .statusCode(200)
                .body("visibility", equalTo("PRIVATE"));
        String slug = operator.asks().get(SPACES + "/{id}", hidden).path("slug");
        found("q=" + slug).then().body("items.id", hasItem(id));
        found("closed=true&limit=100").then().body("items.id", not(hasItem(id)));
        operator.asks().get(SPACES + "/{id}", Ids.next()).then().statusCode(404);
        operator.sends(Map.of("reason", "Spam.")).put(CLOSURE, Ids.next()).then().statusCode(404);
    }

    private Response closes() {
        return operator.sends(Map.of("reason", "Sells watches.")).put(CLOSURE, space);
    }

    private Response invites(Person person) {
        return owner.sends(Map.of("handle", person.handle())).post(SPACE + "/invitations", space);
    }

    private Response asksToJoin(Person person) {
        return person.sends(Map.of()).post(SPACE + "/join-requests", space);
    }

    private Response found(String query) {
        return fresh(operator.asks()).get(SPACES + "?" + query);
    }

    private static void refused(Response response) {
        response.then()
                .statusCode(409)
                .body("code", equalTo("space-closed"))
                .body("reason", equalTo("Sells watches."));
    }
}
