package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.read;
import static com.rechain.dao.proposal.meeting.Club.ELECTION;
import static com.rechain.dao.proposal.meeting.Club.FEE;
import static com.rechain.dao.proposal.meeting.Club.assertConflict;
import static com.rechain.dao.proposal.meeting.Club.assertInvalid;
import static com.rechain.dao.proposal.meeting.Club.assertSent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.proposal.Fixture;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Admins write a meeting, and its notice locks it. */
@QuarkusTest
class NoticeIT {

    FakeUserService users;

    @Inject MovableClock clock;

    private Club club;

    @BeforeEach
    void aClub() {
        club = new Club(users.aSpace());
    }

    @Test
    void theNoticeCompletesTheRulesAndLocksTheAgenda() {
        club.drafted().with("title", "Annual meeting");
        as(club.admin)
                .header("If-Match", "\"1\"")
                .body(club.plan())
                .put(club.path())
                .then()
                .statusCode(200);
        as(club.admin)
                .header("If-Match", "\"1\"")
                .post(club.path() + "/notice")
                .then()
                .statusCode(412);

        club.notice()
                .statusCode(200)
                .body("details.title", equalTo("Annual meeting"))
                .body("items[0].voting", nullValue())
                .rootPath(FEE + ".voting.rules")
                .body("quorum.base", equalTo("PRESENT"))
                .body("visibility", equalTo("HIDDEN_UNTIL_CLOSE"))
                .body("inviteesEligible", equalTo(true))
                .body("ending.chair", equalTo(true))
                .body("paper", equalTo(true))
                .body("delegation.mostOwners", equalTo("2"));

        assertSent("meeting.noticed.v1", club.id());
        assertConflict(club.notice(), "meeting-state");
        assertConflict(club.send(club.admin, "PUT", "", club.plan()), "meeting-state");
        assertConflict(as(club.admin).delete(club.path()).then(), "meeting-state");
    }

    @Test
    void theRoutesOfProposalsDoNotReachAnItem() {
        String item = PROPOSALS + "/" + club.noticed().stored().getString(FEE + ".id");
        String vote = PROPOSALS + "/" + club.opened(FEE, "FIRST");

        as(club.admin).post(item + "/publish").then().statusCode(404);
        as(club.admin).delete(item).then().statusCode(404);
        as(club.chair)
                .header("If-Match", "*")
                .body(Map.of("body", "55"))
                .patch(vote)
                .then()
                .statusCode(409);
        as(club.admin)
                .body(Map.of("reason", "It is about me."))
                .post(vote + "/cancel")
                .then()
                .statusCode(403);
    }

    @Test
    void everyBrokenRuleIsNamedByItsField() {
        club.with("title", " ")
                .with("place", "")
                .with("proxyLimit", -1)
                .with("startsAt", inDays(-1).toString());
        club.with("quorum", Map.of("base", "FOR", "comparison", "GE", "amount", "1"));
        club.with("officers", Map.of("chairId", UUID.randomUUID()));
        club.with("items", List.of(Map.of("title", "Fine"), Map.of("title", "x".repeat(201))));

        club.create()
                .statusCode(400)
                .body(
                        "errors.field",
                        contains(
                                "title",
                                "startsAt",
                                "place",
                                "proxyLimit",
                                "quorum.base",
                                "items[1].title",
                                "officers.chairId"));
    }

    @Test
    void paperTakesTwoOfficers() {
        assertInvalid(
                club.with("officers", Map.of()).create(), "officers.tellerIds", "second-officer");
    }

    @Test
    void aMeetingHasUpTo20Tellers() {
        List<UUID> tellers = Stream.generate(() -> club.space.aMember(1)).limit(21).toList();

        club.with("officers", Map.of("tellerIds", tellers.subList(0, 20))).drafted();
        assertInvalid(
                club.with("officers", Map.of("tellerIds", tellers)).create(),
                "officers.tellerIds",
                "count");
    }

    @Test
    void aDraftWhoseEndHasPassedGetsNoNotice() {
        Instant start = clock.instant();
        clock.stopAt(start);
        club.with("startsAt", start.toString()).with("endsAt", start.plusSeconds(1).toString());
        club.drafted();

        clock.stopAt(start.plusSeconds(1));

        assertConflict(club.notice(), "schedule-passed");
    }

    @Test
    void aMeetingHasUpTo50Items() {
        Map<String, String> item = Map.of("title", "A motion");
        assertInvalid(club.with("items", Collections.nCopies(51, item)).create(), "items", "count");

        club.with("items", Collections.nCopies(50, item)).noticed();

        assertConflict(club.send(club.chair, "POST", "/items", item), "meeting-full");
    }

    @Test
    void aNoticeHasUpTo300000Characters() {
        Map<String, Object> report =
                Map.of("title", "Report", "heading", true, "body", "x".repeat(50_000));

        club.with("items", Collections.nCopies(6, report)).drafted();
        assertConflict(club.with("items", Collections.nCopies(7, report)).create(), "meeting-full");
    }

    @Test
    void aSpaceHas20NewMeetingsADayAndARepeatedRequestCountsOnce() {
        for (int i = 0; i <= 20; i++) {
            as(club.admin)
                    .header("Idempotency-Key", "key-" + i % 20)
                    .body(club.plan())
                    .post(MeetingRouteSteps.PATH)
                    .then()
                    .statusCode(201);
        }

        assertConflict(club.create(), "space-limit-reached");
    }

    @Test
    void limitsAreCheckedAtTheNoticeAndNeverInTheHall() {
        club.space.limitOpenProposals(1);
        assertConflict(club.drafted().notice(), "space-limit-reached");
        club.space.limitOpenProposals(2);
        club.notice().statusCode(200);

        club.space.limitOpenProposals(0);

        club.open(FEE, Map.of()).statusCode(200);
    }

    @Test
    void theNoticeChecksWhatMayHaveChangedSinceTheDraft() {
        club.with(
                        "items",
                        List.of(
                                Map.of(
                                        "title",
                                        "Fee",
                                        "rules",
                                        Map.of("secret", "belenios-3.3.0"))))
                .drafted();

        club.space.aMember(Long.MAX_VALUE);
        assertConflict(club.notice(), "too-heavy-for-secret");
        club.space.close("Spam");
        assertConflict(club.notice(), "space-closed");
        club.space.remove(club.chair);
        assertInvalid(club.notice(), "officers.chairId", "officer");
    }

    @Test
    void amountsFollowTheDecimalsOfTheSpaceUntilTheNoticeAndThenHoldThem() {
        club.with("quorum", Map.of("base", "PRESENT_WEIGHT", "comparison", "GE", "amount", "3"))
                .drafted();
        club.space.scale(2, "shares");

        club.notice()
                .statusCode(200)
                .body("details.quorum.amount", equalTo("300"))
                .body(FEE + ".voting.rules.quorum.amount", equalTo("300"));

        Club.internal()
                .get("/internal/v1/meetings/waiting-with-amounts?spaceId=" + club.space.id())
                .then()
                .body("$", contains("General meeting"));
    }

    @Test
    void aPostalNoticePublishesAllItemsAndItsEndOnlyMovesLater() {
        JsonPath meeting = club.postal().noticed().stored();
        String end = meeting.getString("details.endsAt");

        assertThat(meeting.getList("steps.kind")).containsExactly("NOTICE", "OPENED", "OPENED");
        read(club.member, meeting.getUUID(ELECTION + ".votes[0].proposalId"), now())
                .body("endsAt", equalTo(end));
        assertConflict(
                club.send(club.member, "POST", "/amendments", club.amendment("50")),
                "meeting-state");
        assertConflict(club.tell("/end", Map.of("by", club.chair)), "vote-undecided");
        assertInvalid(
                club.tell("/extend", Map.of("by", club.chair, "endsAt", inDays(6).toString())),
                "endsAt",
                "later");
        club.tell("/extend", Map.of("by", club.chair, "endsAt", inDays(8).toString()))
                .statusCode(200)
                .body("noticedEndsAt", equalTo(end));
        assertSent("meeting.extended.v1", club.id());
    }

    @Test
    void aPostalItemIsRepeatedOnlyByTheChairOnPaperAsOfItsEnd() {
        club.postal().with("endsAt", clock.instant().plusSeconds(180).toString());
        JsonPath meeting = club.noticed().stored();
        String end = meeting.getString("details.endsAt");
        Map<String, String> again = Map.of("kind", "AGAIN", "heldAt", end);
        club.decided(meeting.getUUID(FEE + ".votes[0].proposalId"), "NO_QUORUM");
        assertInvalid(club.open(FEE, again), "heldAt", "held-at");

        clock.stopAt(Instant.parse(end).plusSeconds(1));

        assertConflict(club.open(FEE, Map.of("kind", "AGAIN")), "meeting-state");
        assertConflict(club.open(FEE, Map.of("heldAt", end)), "meeting-state");
        assertConflict(club.open(ELECTION, again), "vote-undecided");
        club.open(FEE, Map.of("kind", "AGAIN", "heldAt", end, "by", club.secretary))
                .statusCode(403);
        club.open(FEE, again).body("publication.startsAt", equalTo(end));
    }

    @Test
    void callingAPostalMeetingOffCancelsItsVotes() {
        UUID vote = club.postal().noticed().stored().getUUID(FEE + ".votes[0].proposalId");
        Map<String, String> reason = Map.of("reason", "The accounts are late.");
        club.send(club.secretary, "POST", "/cancel", reason).statusCode(403);
        as(club.chair).body(reason).post(PROPOSALS + "/{id}/cancel", vote).then().statusCode(403);

        club.send(club.chair, "POST", "/cancel", reason)
                .statusCode(200)
                .body("state", equalTo("CANCELED"))
                .body(FEE + ".votes[0].canceledBy", equalTo(club.chair.toString()));

        read(club.member, vote, now()).body("state", equalTo("CANCELED"));
        assertSent("meeting.canceled.v1", club.id());
        as(club.chair)
                .get(club.path() + "/calendar")
                .then()
                .body(containsString("STATUS:CANCELLED"));
    }

    @Test
    void aSingleVoteCanHaveAChairButNoPaper() {
        Map<String, Object> draft = Fixture.draft(club.space.id());
        draft.put("rules", Map.of("paper", true, "visibility", "HIDDEN_UNTIL_CLOSE"));
        assertInvalid(as(club.member).body(draft).post(PROPOSALS).then(), "rules", "meeting-only");
        draft.put("rules", Map.of("ending", Map.of("chair", true)));
        UUID vote = Fixture.created(club.member, draft);
        Fixture.publish(club.member, vote).body("rules.ending.chair", equalTo(true));

        new FakeServiceEvents().windowMoved(vote, club.space.id(), inDays(2), "CHAIR", inDays(0));

        assertSent("proposal.extended.v1", vote);
    }
}
