package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.read;
import static com.rechain.dao.proposal.meeting.Club.FEE;
import static com.rechain.dao.proposal.meeting.Club.assertSent;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.proposal.Fixture;
import com.rechain.dao.proposal.meeting.vote.RehearsalScheduler;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rehearsal is held like its meeting, and leaves the space as it was. */
@QuarkusTest
class RehearsalIT {

    FakeUserService users;

    @Inject MovableClock clock;
    @Inject RehearsalScheduler scheduler;

    private Club club;
    private UUID real;
    private UUID vote;

    @BeforeEach
    void aRehearsalWithAVote() {
        club = new Club(users.aSpace()).noticed();
        real = club.id();
        vote = club.rehearsed().opened(FEE, "FIRST");
    }

    @Test
    void onlyMembersFindItAndItsVotesAreInNoList() {
        String meetings = MeetingCalls.PATH + "?spaceId=" + club.space.id();

        get(as(club.member), meetings).body("items.rehearsal", contains(true, false));
        get(given(), meetings).body("items.id", contains(real.toString()));
        get(given(), club.path()).statusCode(404);
        get(as(club.member), MeetingCalls.PATH + "?mine=true")
                .body("items.id", contains(real.toString()));
        get(as(club.member), PROPOSALS + "?spaceId=" + club.space.id()).body("items", empty());
        assertThat(
                        get(given(), PROPOSALS + "/calendar?spaceId=" + club.space.id())
                                .statusCode(200)
                                .extract()
                                .asString())
                .doesNotContain(club.id().toString());
        as(club.member)
                .body(Map.of("body", "Hello"))
                .post(PROPOSALS + "/" + vote + "/comments")
                .then()
                .body("code", equalTo("discussion-closed"));
        read(club.member, Fixture.aPublished(club.space.id(), club.admin), now())
                .body("number", equalTo(1));
        assertSent("meeting.changed.v1", club.id());
    }

    @Test
    void deletingItCancelsItsVote() {
        as(club.member).delete(club.path()).then().statusCode(403);

        as(club.secretary).delete(club.path()).then().statusCode(204);

        get(as(club.admin), club.path()).statusCode(404);
        assertSent("proposal.canceled.v1", vote);
    }

    @Test
    void itIsGoneAfterADay() {
        for (int hours : List.of(25, 29)) {
            clock.stopAt(Instant.now().plus(Duration.ofHours(hours)));
            scheduler.tick();
        }
        clock.run();

        Club.internal().get("/internal/v1/meetings/" + club.id()).then().statusCode(404);
        Club.internal().get("/internal/v1/meetings/" + real).then().statusCode(200);
        read(club.member, vote, now()).statusCode(404);
    }

    private static ValidatableResponse get(RequestSpecification caller, String path) {
        return caller.header("Freshness-Token", now()).get(path).then();
    }
}
