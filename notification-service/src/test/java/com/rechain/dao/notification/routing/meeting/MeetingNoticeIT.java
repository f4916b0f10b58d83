package com.rechain.dao.notification.routing.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.test.security.TestTokens;
import io.quarkus.mailer.Mail;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class MeetingNoticeIT extends MeetingMailFixture {
    @Test
    void theNoticeGoesToEveryoneOnceWhateverThePreferences() {
        UUID ada = member("Ada", 0);
        new Inbox(ada).wantsMail("NEVER", NotificationKind.values());
        users.links().withoutBallotLink(chair);
        users.people().removeTimeZone(ada);
        UUID finn = space.aMember(2);
        space.removeAddress(finn);
        UUID closed = space.aMember(2);
        UUID ines = space.invitations().invite(1);
        UUID link = UUID.randomUUID();
        addresses.put(ines, space.invitations().addContact(ines, "Ines", link));
        users.links().invitationLink(link, space.id(), ada, UUID.randomUUID());
        item("<b>New oars</b>");

        events.meetings().ofMeeting(MeetingEvent.NOTICED, meeting);
        events.meetings().ofMeeting(MeetingEvent.NOTICED, meeting);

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
            events.meetings().stepOfMeeting("CORRECTED", meeting);

            assertThat(mailTo(chair, "New date: " + title).getAttachments()).hasSize(1);
        }
    }

    @Test
    void peopleWhoComeAfterTheNoticeNeedALetterIfTheyCanVote() {
        UUID ines = space.invitations().invite(1);
        events.meetings().ofMeeting(MeetingEvent.NOTICED, meeting);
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
        users.people().removeTimeZone(chair);
        meeting = agenda.meetings().notice(space.id(), "HALL", chair, member("Ada", 1));

        events.meetings().ofMeeting(MeetingEvent.NOTICED, meeting);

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
}
