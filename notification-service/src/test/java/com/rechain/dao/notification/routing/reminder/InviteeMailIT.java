package com.rechain.dao.notification.routing.reminder;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Invitees who count are told of a vote like members, by the link of their invitation. */
@QuarkusTest
class InviteeMailIT {
    FakeUserService users;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;

    private final UUID id = UUID.randomUUID();
    private final UUID invitation = UUID.randomUUID();
    private final UUID link = UUID.randomUUID();
    private FakeSpace space;
    private Inbox admin;
    private final Events events = new Events();
    private SentMails sent;
    private String address;

    @BeforeEach
    void aVoteWithOneInvitee() {
        sent = new SentMails(mailbox);
        space = users.aSpace("PRIVATE");
        admin = new Inbox(space.aMember("ADMIN", 1));
        address = space.invitations().addContact(invitation, "Ines", link);
        users.links().invitationLink(link, space.id(), null, UUID.randomUUID());
        String page =
                "{\"voters\":[],\"invitees\":[{\"id\":\"%s\",\"invitationId\":\"%s\"}]}"
                        .formatted(UUID.randomUUID(), invitation);
        voting.answer(id, "missing-voters", page);
        voting.answer(id, "voters", page);
        events.proposals()
                .published(id, space.id(), admin.userId(), "A new roof", Events.inHours(48));
        events.proposals().started(id, space.id(), Events.now());
        sent.await(address, "Vote now: A new roof");
    }

    @Test
    void anInviteeIsListedRemindedAndToldTheResult() {
        admin.request()
                .get("/api/v1/proposals/{id}/turnout/missing-voters", id)
                .then()
                .body("items.displayName", contains("Ines"))
                .body("items.email", contains(address))
                .body("items.invited", contains(true));

        admin.request().post("/api/v1/proposals/{id}/turnout/reminders", id).then().statusCode(202);
        sent.await(address, "You have not voted yet");
        events.proposals().concluded(id, space.id(), "DEFEATED");
        sent.await(address, "Rejected");

        assertThat(mailbox.getMailsSentTo(address))
                .hasSize(3)
                .allSatisfy(mail ->
                        assertThat(mail.getText())
                                .contains("/link?proposal=" + id + "#token-" + link));
    }

    @Test
    void anInviteeWhoHasJoinedGetsTheResultAsAMember() {
        UUID ines = UUID.randomUUID();
        space.invitations().accept(invitation, ines);

        events.proposals().concluded(id, space.id(), "DEFEATED");

        new Inbox(ines).awaitOne("RESULT");
    }

    @Test
    void anInviteeIsToldOfAWithdrawal() {
        events.proposals().withdrawn(id, space.id(), 2, "Noor", Events.now());

        assertThat(sent.await(address, "Noor has withdrawn").getText())
                .contains("/link?proposal=" + id + "#token-" + link);
    }

    @Test
    void unsubscribingEndsTheseMails() {
        String header =
                Objects.requireNonNull(
                                sent.await(address, "Vote now")
                                        .getHeaders()
                                        .get("List-Unsubscribe"))
                        .getFirst();
        given().formParam("List-Unsubscribe", "One-Click")
                .post(header.substring(header.indexOf("/unsubscribe/"), header.indexOf('>')))
                .then()
                .statusCode(200);
        UUID result =
                UUID.nameUUIDFromBytes(
                        ("RESULT " + id + " " + invitation).getBytes(StandardCharsets.UTF_8));

        events.proposals().concluded(id, space.id(), "DEFEATED");

        Sql ended = Sql.of("SELECT 1 FROM mail WHERE id = ? AND ended_at IS NOT NULL", result);
        await().atMost(Duration.ofSeconds(60)).until(() -> ended.exists(primary));
        assertThat(mailbox.getMailsSentTo(address)).hasSize(1);
    }
}
