package com.rechain.dao.user.spaces.members.invitation.admin;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Owners see how many people have not answered yet, and send them their invitations again. */
@QuarkusTest
class ResendIT {
    private static final String INVITATIONS = "/api/v1/spaces/{id}/invitations";

    @Inject Primary primary;

    private Person owner;
    private UUID space;

    @BeforeEach
    void foundSpace() {
        owner = Person.create();
        space = owner.founds("PUBLIC");
    }

    @Test
    void pendingInvitationsAreSentAgainAfterTenMinutes() {
        invites(Map.of("userId", Person.create().id()));
        invites(Map.of("email", anAddress()));
        invites(Map.of("openLink", true));
        String revoked = invites(Map.of("userId", Person.create().id())).path("id");
        owner.asks().delete(INVITATIONS + "/{invitation}", space, revoked).then().statusCode(204);

        resends(owner).then().statusCode(200).body("sent", equalTo(0));
        moveBack("11");
        resends(owner).then().statusCode(200).body("sent", equalTo(2));

        resends(owner).then().statusCode(200).body("sent", equalTo(0));
    }

    @Test
    void invitationsAreCountedByState() {
        Person ada = Person.create();
        invites(Map.of("userId", ada.id()));
        ada.joins(space).then().statusCode(201);
        Person ben = Person.create();
        String declined = invites(Map.of("userId", ben.id())).path("id");
        ben.asks().post("/api/v1/users/me/invitations/{id}/decline", declined);
        invites(Map.of("email", anAddress()));
        // Longer than an invitation lasts.
        moveBack("31 * 24 * 60");
        invites(Map.of("email", anAddress()));
        invites(Map.of("email", anAddress()));

        fresh(owner.asks())
                .queryParam("state", "PENDING")
                .queryParam("limit", 1)
                .get(INVITATIONS, space)
                .then()
                .statusCode(200)
                .body("items", hasSize(1))
                .body("counts.pending", equalTo(2))
                .body("counts.accepted", equalTo(1))
                .body("counts.declined", equalTo(1))
                .body("counts.expired", equalTo(1))
                .body("counts.revoked", equalTo(0));
    }

    @Test
    void adminsSendOnlyWhatTheyMayOffer() {
        Person admin = Person.create();
        owner.puts(space, admin, Map.of("role", "ADMIN")).then().statusCode(201);
        invites(Map.of("email", anAddress(), "role", "ADMIN"));
        invites(Map.of("email", anAddress(), "role", "AUTHOR"));
        moveBack("11");

        resends(Person.create()).then().statusCode(403);
        resends(admin).then().statusCode(200).body("sent", equalTo(1));

        resends(owner).then().statusCode(200).body("sent", equalTo(1));
    }

    @Test
    void theLimitOfTheSpaceHolds() {
        for (int i = 0; i < 3; i++) {
            invites(Map.of("email", anAddress()));
        }
        moveBack("25 * 60");
        PlatformOperator.signedIn()
                .sends(Map.of("invitationsPerDay", 2))
                .header("If-Match", "*")
                .put("/api/v1/operator/spaces/{id}/limits", space)
                .then()
                .statusCode(200);

        resends(owner).then().statusCode(200).body("sent", equalTo(2));

        resends(owner).then().statusCode(429);
    }

    @Test
    void everyMailCountsAndNotEveryPerson() {
        UUID invitation = UUID.fromString(invites(Map.of("email", anAddress())).path("id"));
        moveBack("11");
        // 2 to the power of 14 is more than may go out in a day.
        for (int i = 0; i < 14; i++) {
            doubleMails(invitation);
        }

        resends(owner).then().statusCode(429);
        owner.sends(Map.of("userId", Person.create().id()))
                .post(INVITATIONS, space)
                .then()
                .statusCode(429);
    }

    private Response invites(Map<String, ?> invitation) {
        Response sent = owner.sends(invitation).post(INVITATIONS, space);
        assertThat(sent.statusCode()).isEqualTo(201);
        return sent;
    }

    private Response resends(Person person) {
        return person.asks().post(INVITATIONS + "/resend", space);
    }

    private static String anAddress() {
        return Person.newHandle() + "@example.org";
    }

    /** Moves all invitations of the space into the past. */
    private void moveBack(String minutes) {
        Sql.of(
                        """
                        UPDATE invitation SET sent_at = sent_at - INTERVAL %1$s MINUTE,
                            expires_at = expires_at - INTERVAL %1$s MINUTE
                        WHERE space_id = ?\
                        """
                                .formatted(minutes))
                .with(space)
                .update(primary);
    }

    private void doubleMails(UUID invitation) {
        Sql.of(
                        """
                        INSERT INTO mail_link (id, kind, address, subject_id, created_at, expires_at)
                        SELECT RANDOM_BYTES(16), kind, address, subject_id, created_at, expires_at
                        FROM mail_link WHERE subject_id = ?\
                        """)
                .with(invitation)
                .update(primary);
    }
}
