package com.rechain.dao.user.spaces.members.standing;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What notification-service learns about the readers of its mails. */
@QuarkusTest
class StandingsIT {
    private static final String SPACE = "/api/v1/spaces/{id}";

    BackingServices backing;
    @Inject Primary primary;

    private Person owner;
    private Person ada;

    @BeforeEach
    void twoPeople() {
        owner = Person.create();
        ada = Person.create();
    }

    @Test
    void aBannedMemberNoLongerSeesAPrivateSpace() {
        UUID space = owner.founds("PRIVATE");
        owner.sends(Map.of("handle", ada.handle()))
                .post(SPACE + "/invitations", space)
                .then()
                .statusCode(201);
        assertThat(standing(space))
                .containsEntry("invited", true)
                .containsEntry("seesSpace", false);

        owner.puts(space, ada, Map.of("role", "MODERATOR"));
        assertThat(standing(space))
                .containsEntry("role", "MODERATOR")
                .containsEntry("seesSpace", true)
                .containsEntry("invited", false);

        owner.sends(Map.of("userId", ada.id(), "reason", "Has told the press."))
                .post(SPACE + "/bans", space)
                .then()
                .statusCode(201);
        assertThat(standing(space).get("role")).isNull();
        assertThat(standing(space))
                .containsEntry("banned", true)
                .containsEntry("seesSpace", false)
                .containsEntry("invited", false);
    }

    @Test
    void aRequestIsOpenUntilItIsAnswered() {
        UUID space =
                UUID.fromString(
                        owner.sends(
                                        Map.of(
                                                "slug",
                                                Person.newHandle(),
                                                "name",
                                                "Choir",
                                                "joining",
                                                "REQUEST"))
                                .post("/api/v1/spaces")
                                .path("id"));

        ada.sends(Map.of()).post(SPACE + "/join-requests", space).then().statusCode(201);
        assertThat(standing(space))
                .containsEntry("requesting", true)
                .containsEntry("seesSpace", true);

        owner.sends(Map.of()).post(SPACE + "/join-requests/{user}/admit", space, ada.id());
        assertThat(standing(space)).containsEntry("requesting", false);
    }

    @Test
    void theLinkOfAnInvitationNamesTheAccountThatHasConfirmedItsAddress() {
        UUID space = owner.founds("PUBLIC");
        UUID first = invites(space, ada.email());
        UUID second = invites(owner.founds("PUBLIC"), ada.email().toUpperCase(Locale.ROOT));
        UUID other = invites(space, "other-" + ada.email());
        assertThat(invitee(first).get("accountId")).isNull();

        Mailbox.markConfirmed(primary, ada.handle());

        assertThat(invitee(first))
                .containsEntry("accountId", ada.id().toString())
                .containsEntry("spaceId", space.toString())
                .containsEntry("invitedBy", owner.id().toString())
                .containsEntry("mailboxId", invitee(second).get("mailboxId"));
        assertThat(invitee(other))
                .doesNotContainEntry("mailboxId", invitee(first).get("mailboxId"));
    }

    @Test
    void theInviterSeesThatAMailWasNotWanted() {
        UUID space = owner.founds("PUBLIC");
        UUID link = invites(space, ada.email());

        internal("invitation-mails", Map.of("state", "UNSUBSCRIBED", "linkIds", List.of(link)))
                .then()
                .statusCode(204);

        assertThat(
                        FreshReads.fresh(owner.asks())
                                .get(SPACE + "/invitations?undelivered=true", space)
                                .jsonPath()
                                .getList("items.mailProblem", String.class))
                .containsExactly("UNSUBSCRIBED");
    }

    /** Returns the link in the mail. */
    private UUID invites(UUID space, String address) {
        UUID id =
                UUID.fromString(
                        owner.sends(Map.of("email", address))
                                .post(SPACE + "/invitations", space)
                                .path("id"));
        return Sql.of("SELECT id FROM mail_link WHERE subject_id = ?", id)
                .first(primary, row -> Columns.id(row, 1))
                .orElseThrow();
    }

    private Map<String, Object> invitee(UUID link) {
        return internal("links", Map.of("ids", List.of(link, UUID.randomUUID())))
                .path("links.'" + link + "'.invitee");
    }

    private Map<String, Object> standing(UUID space) {
        List<Map<String, UUID>> people =
                Stream.of(owner, ada)
                        .map(person -> Map.of("spaceId", space, "accountId", person.id()))
                        .toList();
        return internal("standings", Map.of("people", people))
                .path("standings.find { it.accountId == '" + ada.id() + "' }");
    }

    private Response internal(String route, Object body) {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .contentType("application/json")
                .body(body)
                .post("/internal/v1/" + route);
    }
}
