package com.rechain.dao.user.spaces.voting.electorate.invitee;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Who counts as an invitee of a vote, and who has accepted. */
@QuarkusTest
class InviteesIT extends InviteesFixture {
    @Test
    void onlyOpenPersonalInvitationsWithWeightCount() {
        String byAddress = invite(Map.of("email", anAddress(), "weight", "250"));
        String byHandle = invite(Map.of("handle", Person.create().handle()));
        invite(Map.of("openLink", true));
        invite(Map.of("email", anAddress(), "weight", "0"));
        answer(ada, invite(Map.of("handle", ada.handle())), "decline");
        owner.asks()
                .delete(
                        "/api/v1/spaces/{id}/invitations/{one}",
                        space,
                        invite(Map.of("email", anAddress())))
                .then()
                .statusCode(204);
        UUID expired = UUID.fromString(invite(Map.of("email", anAddress())));
        Sql.of("UPDATE invitation SET expires_at = created_at WHERE id = ?", expired)
                .update(primary);
        Instant start = now();
        invite(Map.of("email", anAddress()));

        Response invitees = invitees(start);

        invitees.then()
                .body("invitationIds", contains(List.of(byHandle), List.of(byAddress)))
                .body("weight", contains("1", "250"));
        assertThat(invitees.asString()).doesNotContain("@");
        fresh(owner.asks())
                .get(SIZE, space)
                .then()
                .body("invitees", equalTo(4))
                .body("inviteesWithWeight", equalTo(3))
                .body("weightsDiffer", equalTo(true));
    }

    @Test
    void auditorsGetNamesButNoAddress() {
        String named = invite(Map.of("email", anAddress(), "name", "Inês"));
        String unnamed = invite(Map.of("email", anAddress()));
        String namedByAddress =
                invite(Map.of("email", anAddress(), "name", "Omar <omar@example.org>"));
        String byHandle = invite(Map.of("handle", ada.handle()));
        Map<String, ?> ids =
                Map.of("ids", List.of(owner.id(), named, unnamed, namedByAddress, byHandle));

        assertThat(names(space, ids))
                .containsExactlyInAnyOrder(
                        "Person " + owner.handle(), "Inês", "Omar", "Person " + ada.handle());
        assertThat(names(UUID.randomUUID(), ids)).containsExactly("Person " + owner.handle());
    }

    @Test
    void whereJoiningGivesNoWeightOnlyAnInvitationWithOneCounts() {
        owner.sends(Map.of("joinWithoutWeight", true))
                .header("If-Match", "*")
                .patch("/api/v1/spaces/{id}", space)
                .then()
                .statusCode(200);
        invite(Map.of("email", anAddress()));
        invite(Map.of("email", anAddress(), "weight", "250"));

        invitees(now()).then().body("weight", contains("250"));
    }

    @Test
    void aPersonWhoIsInvitedByHandleAndByAddressCountsOnce() {
        Mailbox.markConfirmed(primary, ada.handle());
        invite(Map.of("handle", ada.handle(), "weight", "3"));
        String newer = invite(Map.of("email", ada.email(), "weight", "5"));

        invitees(now())
                .then()
                .body("invitationIds", contains(List.of(newer)))
                .body("weight", contains("5"));
    }

    @Test
    void aMemberIsNoInviteeAndAnOldInvitationDoesNotCountAfterLeaving() {
        Mailbox.markConfirmed(primary, ada.handle());
        invite(Map.of("email", ada.email()));
        answer(ada, invite(Map.of("handle", ada.handle())), "accept");
        invitees(now()).then().body("$", empty());

        ada.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        invitees(now()).then().body("$", empty());

        String again = invite(Map.of("handle", ada.handle()));
        invitees(now())
                .then()
                .body("invitationIds", contains(List.of(again)))
                .body("weight", contains("1"));
    }

    @Test
    void whoAcceptsAfterTheStartStaysAnInviteeAndIsFoundByTheInvitation() {
        String invitation = invite(Map.of("handle", ada.handle()));
        Instant start = now();

        answer(ada, invitation, "accept");

        invitees(start).then().body("invitationIds", contains(List.of(invitation)));
        memberships(ada)
                .then()
                .body("spaceId", contains(space.toString()))
                .body("invitationId", contains(invitation));
        memberships(owner).then().body("[0].invitationId", nullValue());
        acceptances(start)
                .then()
                .body("userId", contains(ada.id().toString()))
                .body("invitationId", contains(invitation));

        ada.asks().post("/api/v1/spaces/{id}/leave", space).then().statusCode(204);
        memberships(ada).then().body("$", empty());
        acceptances(start).then().body("$", empty());
    }

    @Test
    void everyMemberSeesTheNumbersAndOthersDoNot() {
        invite(Map.of("email", anAddress()));
        fresh(ada.asks()).get(SIZE, space).then().statusCode(403);
        given().get(SIZE, space).then().statusCode(401);

        owner.puts(space, ada, Map.of("role", "MEMBER", "weight", "0")).then().statusCode(201);

        assertThat(fresh(ada.asks()).get(SIZE, space).jsonPath().<String, Object>getMap("$"))
                .isEqualTo(
                        Map.of(
                                "members",
                                2,
                                "voters",
                                1,
                                "invitees",
                                1,
                                "inviteesWithWeight",
                                1,
                                "weightsDiffer",
                                false));
    }

    @Test
    void theInviteesOfTheFutureAreRefused() {
        invitees(Instant.now().plusSeconds(60)).then().statusCode(409);
    }

    @Test
    void anInviteeIsReachedByTheLatestLinkUntilTheInvitationIsTakenBack() {
        String email = anAddress();
        String frozen = invite(Map.of("email", email, "weight", "2"));
        Instant start = now();
        String corrected =
                invite(Map.of("email", email, "weight", "3", "name", "Inês", "locale", "es"));

        invitees(start).then().body("weight", contains("2"));
        contact(frozen)
                .body("name", equalTo("Inês"))
                .body("reader.locale", equalTo("es"))
                .body(
                        "linkId",
                        equalTo(
                                mailbox.links(email, LinkKind.ACCEPT_INVITATION)
                                        .getFirst()
                                        .toString()));

        revoke(corrected);
        contact(frozen).body("email", equalTo(email)).body("reader", nullValue());
    }
}
