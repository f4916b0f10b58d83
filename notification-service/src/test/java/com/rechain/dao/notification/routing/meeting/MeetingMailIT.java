package com.rechain.dao.notification.routing.meeting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the mails about a meeting, and the proof of its notice. */
@QuarkusTest
class MeetingMailIT extends MeetingMailFixture {
    @Test
    void bothSidesAreToldOfAProxyThatAnOfficerHasEntered() {
        UUID ada = member("Ada", 1);

        events.meetings().proxyEntered(meeting.id(), space.id(), ada, chair);

        assertThat(mailTo(chair, "You hold a proxy").getText()).contains("You vote for Ada");
        assertThat(mailTo(ada, "Your proxy was entered").getText()).contains("Cem votes for you.");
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
        events.meetings().ofMeeting(MeetingEvent.NOTICED, meeting);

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

        events.meetings().ofMeeting(MeetingEvent.NOTICED, meeting);
        events.meetings().ofMeeting(MeetingEvent.CANCELED, meeting);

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

        events.meetings().ofMeeting(MeetingEvent.FINISHED, meeting);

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
        users.people().addWithoutAddress(finn);

        events.meetings().meetingLinkUsed(meeting.id(), space.id(), finn, true);
        events.meetings().meetingLinkUsed(meeting.id(), space.id(), chair, false);
        events.meetings().meetingLinkUsed(meeting.id(), space.id(), chair, true);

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
        meeting.markChanged();

        events.meetings().stepOfMeeting("ADDENDUM", meeting);

        assertThat(mailTo(chair, "Addendum to the minutes").getText())
                .contains("Read Lind for Lint.", "/m/" + meeting.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anItemTellsNoOne(boolean isCanceled) {
        UUID id = UUID.randomUUID();
        voting.missingVoters(id, List.of(chair));
        events.meetings().publishedInMeeting(id, space.id(), chair);
        events.proposals().started(id, space.id(), Events.now());
        events.proposals().withdrawn(id, space.id(), 1, "Noor", Events.now());
        // Events of one proposal keep their order, so the trustee's shows that all have arrived.
        UUID trustee = UUID.randomUUID();
        events.proposals().askedToOpen(id, space.id(), trustee);
        new Inbox(trustee).awaitOne("TRUSTEE");
        assertThat(exists("announcement WHERE proposal_id = ?", id)).isFalse();
        assertThat(exists("proposal WHERE id = ? AND remind_at IS NULL", id)).isTrue();
        new Inbox(space.aMember("ADMIN", 1))
                .request()
                .post("/api/v1/proposals/{id}/turnout/reminders", id)
                .then()
                .statusCode(409);

        if (isCanceled) {
            events.proposals().canceled(id, space.id(), trustee, "A mistake.");
        } else {
            events.proposals().concluded(id, space.id(), "DEFEATED");
        }

        await().atMost(LIMIT)
                .until(() -> proposals.find(id).orElseThrow().phase() == VotePhase.OVER);
        assertThat(exists("announcement WHERE proposal_id = ?", id)).isFalse();
        assertThat(exists("notification WHERE account_id = ?", chair)).isFalse();
    }
}
