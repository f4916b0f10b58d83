package com.rechain.dao.notification.routing.meeting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeMeeting;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import com.rechain.dao.test.security.TestTokens;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the mails about a meeting, and the proof of its notice. */
@QuarkusTest
class MeetingMailIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    FakeUserService users;
    FakeProposalService agenda;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;
    @Inject Mailings mailings;
    @Inject Proposals proposals;

    private final Events events = new Events();
    private final Map<UUID, String> addresses = new HashMap<>();
    private FakeSpace space;
    private FakeMeeting meeting;
    private UUID chair;

    @BeforeEach
    void aMeeting() {
        space = users.aSpace("PRIVATE");
        space.registerPages(2);
        chair = member("Cem", 1);
        meeting = agenda.meetings().notice(space.id(), "HALL", chair, chair);
    }

    @Test
    void theNoticeGoesToEveryoneOnceWhateverThePreferences() {
        UUID ada = member("Ada", 0);
        new Inbox(ada).wantsMail("NEVER", NotificationKind.values());
        users.links().withoutBallotLink(chair);
        users.people().withoutTimeZone(ada);
        UUID finn = space.aMember(2);
        space.withoutAddress(finn);
        UUID closed = space.aMember(2);
        UUID ines = space.invitations().invite(1);
        UUID link = UUID.randomUUID();
        addresses.put(ines, space.invitations().reach(ines, "Ines", link));
        users.links().invitationLink(link, space.id(), ada, UUID.randomUUID());
        item("<b>New oars</b>");

        events.ofMeeting(MeetingEvent.NOTICED, meeting);
        events.ofMeeting(MeetingEvent.NOTICED, meeting);

        Mail notice = SentMails.saved("meeting-notice", mailTo(ada, "Notice of meeting"));
        assertThat(notice.getHtml())
                .contains(
                        "/m/" + meeting.id() + "#token-" + ada,
                        "1. &lt;b&gt;New oars",
                        "(Vienna time)");
        assertThat(notice.getAttachments()).hasSize(1);
        assertThat(notice.getHeaders()).doesNotContainKey("List-Unsubscribe");
        assertThat(mailTo(chair, "Notice").getText())
                .contains("/m/" + meeting.id() + "\n")
                .doesNotContain("Do not forward");
        assertThat(mailTo(ines, "Notice").getText())
                .contains("/link?meeting=" + meeting.id() + "#token-" + link);
        awaitEmptyQueue();
        assertThat(mailbox.getMailsSentTo(addresses.get(ada))).hasSize(1);
        JsonPath proof = delivery(chair).jsonPath();
        assertThat(proof.getMap(""))
                .containsEntry("complete", true)
                .containsEntry("recipients", 5)
                .containsEntry("sent", 3)
                .containsEntry("waiting", 0);
        assertThat(proof.getList("unreached"))
                .containsExactlyInAnyOrder(
                        Map.of("id", finn.toString(), "state", "NO_ADDRESS"),
                        Map.of("id", closed.toString(), "state", "DROPPED"));
        assertThat(delivery(space.aMember("ADMIN", 1)).jsonPath().getList("unreached.state"))
                .containsExactlyInAnyOrder("NO_ADDRESS", "DROPPED", "ADDED_LATER");
        assertThat(delivery(ada).jsonPath().getMap(""))
                .containsEntry("sent", 3)
                .containsEntry("unreached", List.of());
        String token = TestTokens.ofMeetingLink(chair, space.id(), meeting.id());
        assertThat(
                        RestAssured.given()
                                .auth()
                                .oauth2(token)
                                .get("/api/v1/meetings/{id}/notice-delivery", meeting.id())
                                .jsonPath()
                                .getMap(""))
                .containsEntry("sent", 3)
                .containsEntry("unreached", List.of());
        auditedDelivery().then().statusCode(404);
        voting.answer(meeting.id(), "auditor-link", "");
        assertThat(auditedDelivery().jsonPath().getMap(""))
                .containsEntry("sent", 3)
                .containsEntry("unreached", List.of());
        assertThat(
                        RestAssured.given()
                                .header("Dao-Internal-Secret", backing.secrets().value("internal"))
                                .get("/internal/v1/people/{id}/data", ada)
                                .jsonPath()
                                .getList("meetingNotices.state"))
                .containsExactly("SENT");
    }

    @Test
    void eachCorrectionIsMailedWithItsCalendarEntry() {
        for (String title : List.of("Spring meeting", "Autumn meeting")) {
            meeting.correct(title, Instant.now().plus(Duration.ofDays(30)));
            events.stepOfMeeting("CORRECTED", meeting);

            assertThat(mailTo(chair, "New date: " + title).getAttachments()).hasSize(1);
        }
    }

    @Test
    void bothSidesAreToldOfAProxyThatAnOfficerHasEntered() {
        UUID ada = member("Ada", 1);

        events.proxyEntered(meeting.id(), space.id(), ada, chair);

        assertThat(mailTo(chair, "You hold a proxy").getText()).contains("You vote for Ada");
        assertThat(mailTo(ada, "Your proxy was entered").getText()).contains("Cem votes for you.");
    }

    @Test
    void peopleWhoComeAfterTheNoticeNeedALetterIfTheyCanVote() {
        UUID ines = space.invitations().invite(1);
        events.ofMeeting(MeetingEvent.NOTICED, meeting);
        mailTo(chair, "Notice");
        awaitEmptyQueue();

        space.invitations().accept(ines, UUID.randomUUID());
        UUID joined = UUID.randomUUID();
        space.invitations().accept(space.invitations().invite(1), joined);
        UUID added = member("Ada", 1);
        UUID invited = space.invitations().invite(1);

        String later = "unreached.findAll { it.state == 'ADDED_LATER' }.id";
        JsonPath proof = delivery(chair).jsonPath();
        assertThat(proof.getInt("recipients")).isEqualTo(2);
        assertThat(proof.getList(later))
                .containsExactlyInAnyOrder(joined.toString(), added.toString(), invited.toString());

        meeting.json().withObjectProperty("details").put("form", "POSTAL");
        assertThat(delivery(chair).jsonPath().getList(later)).isEmpty();
    }

    @Test
    void aSpaceWithoutATimeZoneTakesThatOfAnOfficer() {
        users.people().withoutTimeZone(chair);
        meeting = agenda.meetings().notice(space.id(), "HALL", chair, member("Ada", 1));

        events.ofMeeting(MeetingEvent.NOTICED, meeting);

        assertThat(mailTo(chair, "Notice").getText()).contains("(Vienna time)");
    }

    @Test
    void onlyMembersSeeTheProofOfANoticeThatWasSent() {
        UUID formerTeller = UUID.randomUUID();
        meeting = agenda.meetings().notice(space.id(), "HALL", chair, chair, formerTeller);

        assertThat(delivery(chair).jsonPath().getBoolean("complete")).isFalse();
        delivery(formerTeller).then().statusCode(404);
        meeting.json().put("state", "DRAFT");
        delivery(chair).then().statusCode(404);
        meeting = agenda.meetings().notice(users.aSpace("PUBLIC").id(), "HALL", chair, chair);
        delivery(UUID.randomUUID()).then().statusCode(403);
    }

    @Test
    void aPostalMeetingRemindsOnceAndTellsOfALaterEnd() {
        meeting = agenda.meetings().notice(space.id(), "POSTAL", chair, chair);
        UUID none = member("Ada", 1);
        UUID half = member("Ben", 1);
        UUID quiet = member("Dora", 1);
        new Inbox(quiet).wantsMail("NEVER", NotificationKind.VOTE_ENDS_SOON);
        voting.missingVoters(meeting.open(item("Oars")), List.of(none, quiet));
        voting.missingVoters(meeting.open(item("Sails")), List.of(none, half, quiet));
        events.ofMeeting(MeetingEvent.NOTICED, meeting);

        Instant end = extendTo(Events.inHours(240));
        assertThat(mailTo(quiet, "More time").getAttachments()).hasSize(1);
        assertThat(reminder()).contains(end.minus(Duration.ofDays(1)));
        mailings.moveReminder(meeting.id(), Instant.EPOCH);

        assertThat(mailTo(half, "still missing").getHeaders()).containsKey("List-Unsubscribe");
        extendTo(Events.inHours(480));
        await().atMost(LIMIT).until(() -> count(none, "More time") == 2);
        assertThat(reminder()).isEmpty();
        awaitEmptyQueue();
        assertThat(Stream.of(none, half, quiet, chair).map(id -> count(id, "still missing")))
                .containsExactly(1L, 1L, 0L, 0L);
    }

    @Test
    void aMeetingThatIsCalledOffSendsItsReasonAndNoLateNotice() {
        meeting.json().put("state", "CANCELED").put("cancelReason", "The hall is flooded.");

        events.ofMeeting(MeetingEvent.NOTICED, meeting);
        events.ofMeeting(MeetingEvent.CANCELED, meeting);

        assertThat(mailTo(chair, "Called off").getText()).contains("The hall is flooded.");
        awaitEmptyQueue();
        assertThat(count(chair, "Notice")).isZero();
    }

    @Test
    void theClosingMailShowsEachMemberOnlyTheirOwnBallots() {
        UUID ada = member("Ada", 1);
        new Inbox(ada).wantsMail("NEVER", NotificationKind.values());
        UUID vote = meeting.open(item("New oars"));
        meeting.json()
                .put("state", "FINISHED")
                .withObject("/items/0/votes/0")
                .put("outcome", "SUCCEEDED");
        voting.answer(
                vote,
                "result",
"""
{"decidedBy":"APPROVAL","result":{"system":"basic","outcome":"SUCCEEDED","winners":[1],"tied":[],
"eligible":{"voters":"2","weight":"2"},"cast":{"ballots":"1","weight":"2"},
"scores":[{"choice":1,"label":"For","score":"2"}]}}
""");
        voting.answer(
                meeting.id(),
                "ballots",
"""
[{"proposalId":"%1$s","voterId":"%2$s","way":"PAPER","choice":"For","castAt":"%4$s"},
{"proposalId":"%1$s","voterId":"%3$s","way":"PROXY","holderId":"%2$s","castAt":"%4$s"}]
"""
                        .formatted(vote, chair, ada, Events.now()));

        events.ofMeeting(MeetingEvent.FINISHED, meeting);

        assertThat(SentMails.saved("meeting-results", mailTo(chair, "Results")).getText())
                .contains("Accepted.", "entered for you: For")
                .doesNotContain("proxy");
        assertThat(mailTo(ada, "Results").getText())
                .contains("Cem voted with your proxy")
                .doesNotContain("entered for you");
    }

    @Test
    void theFirstUseOfACodeIsToldIfThereIsAnAddressAndThatOfALinkIsNot() {
        UUID finn = space.aMember(1);
        users.people().withoutAddress(finn);

        events.meetingLinkUsed(meeting.id(), space.id(), finn, true);
        events.meetingLinkUsed(meeting.id(), space.id(), chair, false);
        events.meetingLinkUsed(meeting.id(), space.id(), chair, true);

        mailTo(chair, "Your code was used");
        awaitEmptyQueue();
        assertThat(count(chair, "Your link was used")).isZero();
        await().atMost(LIMIT)
                .until(() -> exists("mail WHERE account_id = ? AND state = 'DROPPED'", finn));
    }

    @Test
    void anAddendumIsMailedWithItsText() {
        meeting.json()
                .put("state", "FINISHED")
                .withArray("steps")
                .addObject()
                .put("kind", "ADDENDUM")
                .put("by", chair.toString())
                .put("at", Events.now().toString())
                .put("text", "Read Lind for Lint.");
        meeting.changed();

        events.stepOfMeeting("ADDENDUM", meeting);

        assertThat(mailTo(chair, "Addendum to the minutes").getText())
                .contains("Read Lind for Lint.", "/m/" + meeting.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anItemTellsNoOne(boolean isCanceled) {
        UUID id = UUID.randomUUID();
        voting.missingVoters(id, List.of(chair));
        events.publishedInMeeting(id, space.id(), chair);
        events.started(id, space.id(), Events.now());
        events.withdrawn(id, space.id(), 1, "Noor", Events.now());
        // Events of one proposal keep their order, so the trustee's shows that all have arrived.
        UUID trustee = UUID.randomUUID();
        events.askedToOpen(id, space.id(), trustee);
        new Inbox(trustee).awaitOne("TRUSTEE");
        assertThat(exists("announcement WHERE proposal_id = ?", id)).isFalse();
        assertThat(exists("proposal WHERE id = ? AND remind_at IS NULL", id)).isTrue();
        new Inbox(space.aMember("ADMIN", 1))
                .request()
                .post("/api/v1/proposals/{id}/turnout/reminders", id)
                .then()
                .statusCode(409);

        if (isCanceled) {
            events.canceled(id, space.id(), trustee, "A mistake.");
        } else {
            events.concluded(id, space.id(), "DEFEATED");
        }

        await().atMost(LIMIT)
                .until(() -> proposals.find(id).orElseThrow().phase() == VotePhase.OVER);
        assertThat(exists("announcement WHERE proposal_id = ?", id)).isFalse();
        assertThat(exists("notification WHERE account_id = ?", chair)).isFalse();
    }

    private UUID member(String name, long weight) {
        UUID id = space.aMember(weight);
        addresses.put(id, users.people().reach(id, "en", name));
        return id;
    }

    private UUID item(String title) {
        return meeting.item(
                title, List.of("For", "Against"), "{\"system\":\"basic\"}", "0".repeat(64));
    }

    private Instant extendTo(Instant end) {
        meeting.json().withObjectProperty("details").put("endsAt", end.toString());
        meeting.changed();
        events.ofMeeting(MeetingEvent.EXTENDED, meeting);
        return end;
    }

    private Optional<Instant> reminder() {
        Sql due =
                Sql.of(
                                "SELECT due_at FROM meeting_mailing WHERE meeting_id = ? AND kind = 'REMINDER'")
                        .with(meeting.id());
        return primary.call(connection -> due.first(connection, row -> Columns.instant(row, 1)));
    }

    private Response auditedDelivery() {
        return RestAssured.given()
                .header("Auditor-Link", "secret")
                .get("/api/v1/auditor-link/meetings/{id}/notice-delivery", meeting.id());
    }

    private Response delivery(UUID reader) {
        return new Inbox(reader)
                .request()
                .get("/api/v1/meetings/{id}/notice-delivery", meeting.id());
    }

    private Mail mailTo(UUID person, String subject) {
        return new SentMails(mailbox).await(addresses.get(person), subject);
    }

    private long count(UUID person, String subject) {
        return List.copyOf(mailbox.getMailsSentTo(addresses.get(person))).stream()
                .filter(mail -> mail.getSubject().contains(subject))
                .count();
    }

    private void awaitEmptyQueue() {
        await().atMost(LIMIT)
                .until(() ->
                        !exists("meeting_mailing WHERE meeting_id = ?", meeting.id())
                                && !exists("mail WHERE details LIKE ?", "%" + meeting.id() + "%"));
    }

    private boolean exists(String rows, Object value) {
        return primary.call(connection ->
                        Sql.of("SELECT 1 FROM " + rows).with(value).first(connection, _ -> true))
                .isPresent();
    }
}
