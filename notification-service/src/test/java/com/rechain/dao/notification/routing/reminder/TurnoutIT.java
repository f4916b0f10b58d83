package com.rechain.dao.notification.routing.reminder;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what admins see of a running vote, and how they remind those who have not voted. */
@QuarkusTest
class TurnoutIT {
    private static final String TURNOUT = "/api/v1/proposals/{id}/turnout";

    FakeUserService users;
    FakeProposalService proposals;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;

    private final UUID id = UUID.randomUUID();
    private FakeSpace space;
    private Inbox admin;
    private UUID ada;
    private final Events events = new Events();

    @BeforeEach
    void aRunningVoteInAPrivateSpace() {
        space = users.aSpace("PRIVATE");
        admin = new Inbox(space.aMember("ADMIN", 1));
        ada = space.aMember(1);
        users.people().addContact(admin.userId(), "en", "Olga");
        voting.missingVoters(id, List.of(ada));
        voting.answer(
                id,
                "turnout",
                "{\"voters\":4,\"totalWeight\":\"9\",\"ballots\":1,\"castWeight\":\"5\"}");
        events.proposals()
                .published(id, space.id(), admin.userId(), "A new roof", Events.inHours(48));
        events.proposals().started(id, space.id(), Events.now());
        new Inbox(ada).awaitOne("VOTE_OPENED");
    }

    @Test
    void adminsSeeTheTurnoutAndWhoHasNotVoted() {
        UUID noAccount = new UUID(-1, -2);
        users.people().addContact(ada, "en", "Ada");
        voting.missingVoters(id, List.of(ada, noAccount));

        admin.request()
                .get(TURNOUT, id)
                .then()
                .statusCode(200)
                .header("Cache-Control", containsString("no-store"))
                .body("voters", equalTo(4))
                .body("ballots", equalTo(1))
                .body("castWeight", equalTo("5"))
                .body("remindedAt", nullValue())
                .body("remindableAt", notNullValue());
        String cursor =
                admin.request()
                        .get(TURNOUT + "/missing-voters?limit=1", id)
                        .then()
                        .body("items.displayName", contains("Ada"))
                        .body("items.hasAddress", contains(true))
                        .extract()
                        .path("nextCursor");
        admin.request()
                .queryParam("cursor", cursor)
                .get(TURNOUT + "/missing-voters", id)
                .then()
                .body("items.voterId", contains(noAccount.toString()))
                .body("items[0].displayName", nullValue())
                .body("nextCursor", nullValue());
        admin.request().get(TURNOUT + "/missing-voters?cursor=x", id).then().statusCode(400);
    }

    @Test
    void aRepresentedMemberLearnsOfTheVoteButIsNeitherMissingNorReminded() {
        UUID dieter = space.aMember(1);
        UUID vote = UUID.randomUUID();
        String address = users.people().addContact(dieter, "en", "Dieter");
        voting.missingVoters(vote, List.of(ada, dieter));
        voting.represented(dieter);
        events.proposals()
                .published(vote, space.id(), admin.userId(), "A new door", Events.inHours(48));
        events.proposals().started(vote, space.id(), Events.now());
        new SentMails(mailbox).await(address, "Vote now");

        admin.request().post(TURNOUT + "/reminders", vote).then().statusCode(202);

        new Inbox(ada).awaitOne("VOTE_ENDS_SOON");
        assertThat(new Inbox(dieter).of("VOTE_ENDS_SOON")).isEmpty();
        admin.request()
                .get(TURNOUT + "/missing-voters", vote)
                .then()
                .body("items.voterId", contains(ada.toString()));
    }

    @Test
    void anAdminRemindsAtMostOnceInFourHours() {
        String address = users.people().addContact(ada, "en", "Ada");
        users.links().setBallotLinksStatus(id, 200);

        remind().statusCode(202);
        remind().statusCode(429).header("Retry-After", notNullValue());

        assertThat(new SentMails(mailbox).await(address, "You have not voted yet").getText())
                .contains("Olga", "/vote#" + id + "-" + ada);
        Response turnout = admin.request().get(TURNOUT, id);
        assertThat(Instant.parse(turnout.path("remindableAt")))
                .isEqualTo(Instant.parse(turnout.path("remindedAt")).plus(Duration.ofHours(4)));
        remindedMinutesAgo(239);
        remind().statusCode(429);
        remindedMinutesAgo(241);
        remind().statusCode(202);
        new Inbox(ada).await("VOTE_ENDS_SOON", 2);
    }

    @Test
    void thePlannedReminderIsLeftOutRightAfterThatOfAnAdmin() {
        remind().statusCode(202);
        new Inbox(ada).awaitOne("VOTE_ENDS_SOON");
        String remindedAt = admin.request().get(TURNOUT, id).path("remindedAt");

        Sql.of("UPDATE proposal SET started_at = ?, ends_at = ?, remind_at = ? WHERE id = ?")
                .with(Instant.EPOCH, Events.inHours(1), Instant.EPOCH, id)
                .update(primary);
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        Sql.of("SELECT 1 FROM proposal WHERE id = ? AND remind_at IS NULL", id)
                                .exists(primary));

        admin.request().get(TURNOUT, id).then().body("remindedAt", equalTo(remindedAt));
    }

    @Test
    void readersOfSummariesAreRemindedADayBeforeTheEndAndTheOthersLater() {
        UUID reader = space.aMember(1);
        new Inbox(reader).wantsMail("DAILY", NotificationKind.VOTE_ENDS_SOON);
        voting.missingVoters(id, List.of(ada, reader));

        hoursAreLeftOf48(23);
        new Inbox(reader).awaitOne("VOTE_ENDS_SOON");
        assertThat(new Inbox(ada).of("VOTE_ENDS_SOON")).isEmpty();

        hoursAreLeftOf48(15);
        new Inbox(ada).awaitOne("VOTE_ENDS_SOON");
        assertThat(new Inbox(reader).of("VOTE_ENDS_SOON")).hasSize(1);
    }

    /** Moves the vote and its planned reminder back, as if time had passed. */
    private void hoursAreLeftOf48(int hours) {
        String moved =
                """
                UPDATE proposal SET remind_at = TIMESTAMPADD(SECOND, TIMESTAMPDIFF(SECOND, ends_at, ?), remind_at),
                    started_at = ?, ends_at = ? WHERE id = ?\
                """;
        Instant end = Events.inHours(hours);
        Sql.of(moved, end, end.minus(Duration.ofHours(48)), end, id).update(primary);
    }

    @Test
    void othersAreRefused() {
        for (String route : List.of("GET ", "GET /missing-voters", "POST /reminders")) {
            String[] parts = route.split(" ", 2);
            String path = TURNOUT + parts[1];

            given().request(parts[0], path, id).then().statusCode(401);
            new Inbox(ada).request().request(parts[0], path, id).then().statusCode(403);
            new Inbox(UUID.randomUUID())
                    .request()
                    .request(parts[0], path, id)
                    .then()
                    .statusCode(404);
            admin.request().request(parts[0], path, UUID.randomUUID()).then().statusCode(404);
        }
    }

    @Test
    void beforeAndAfterTheVoteThereAreNoReminders() {
        UUID scheduled = UUID.randomUUID();
        proposals.vote(scheduled, space.id(), ada, "Later", null, Events.inHours(99));
        events.proposals().concluded(id, space.id(), "DEFEATED");
        new Inbox(ada).awaitOne("RESULT");

        admin.request().get(TURNOUT, scheduled).then().statusCode(409);
        admin.request().post(TURNOUT + "/reminders", scheduled).then().statusCode(409);
        admin.request().get(TURNOUT, id).then().statusCode(200).body("remindableAt", nullValue());
        remind().statusCode(409).body("code", equalTo("state-conflict"));
    }

    @Test
    void withoutVotingServiceTheListIsUnavailable() {
        voting.startOutage();
        try {
            admin.request().get(TURNOUT + "/missing-voters", id).then().statusCode(503);
        } finally {
            voting.clearFaults();
        }
    }

    private ValidatableResponse remind() {
        return admin.request().post(TURNOUT + "/reminders", id).then();
    }

    private void remindedMinutesAgo(int minutes) {
        Sql.of("UPDATE proposal SET reminded_at = ? WHERE id = ?")
                .with(Events.now().minus(Duration.ofMinutes(minutes)), id)
                .update(primary);
    }
}
