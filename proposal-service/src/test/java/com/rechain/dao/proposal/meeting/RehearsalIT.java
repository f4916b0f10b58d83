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

import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.proposal.Fixture;
import com.rechain.dao.proposal.file.ReferencedFiles;
import com.rechain.dao.proposal.meeting.vote.RehearsalScheduler;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.event.KafkaProbe;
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
    @Inject Primary primary;
    @Inject ReferencedFiles files;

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
        String meetings = MeetingRouteSteps.PATH + "?spaceId=" + club.space.id();

        get(as(club.member), meetings).body("items.rehearsal", contains(true, false));
        get(given(), meetings).body("items.id", contains(real.toString()));
        get(given(), club.path()).statusCode(404);
        get(as(club.member), MeetingRouteSteps.PATH + "?mine=true")
                .body("items.id", contains(real.toString()));
        get(as(club.member), PROPOSALS + "?spaceId=" + club.space.id()).body("items", empty());
        assertThat(
                        get(given(), PROPOSALS + "/calendar?spaceId=" + club.space.id())
                                .statusCode(200)
                                .extract()
                                .asString())
                .doesNotContain(club.id().toString());
        Club.assertConflict(
                as(club.admin)
                        .body(Map.of("reason", "Try it."))
                        .post(PROPOSALS + "/" + vote + "/discussion/open")
                        .then(),
                "discussion-closed");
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
        assertSent("rehearsal.deleted.v1", club.id());
    }

    @Test
    void theRemovalOfAFileIsNotLoggedForItsVotes() {
        FileKey file = new FileKey("rehearse".repeat(4), null);
        UUID published = Fixture.aPublished(club.space.id(), club.admin);
        for (UUID id : List.of(vote, published)) {
            Sql.of("INSERT INTO file_reference VALUES (?, ?, ?)", id, id, file.hash())
                    .update(primary);
        }

        assertThat(files.proposalsWith(club.space.id(), file)).containsExactly(published);
    }

    @Test
    void anEndedOneIsGoneWithinHoursEvenIfAnOlderOneCannotBeDeleted() {
        Sql.of("INSERT INTO comment (id, proposal_id, author_id, created_at) VALUES (?, ?, ?, ?)")
                .with(vote, vote, club.member, Instant.now())
                .update(primary);
        Club younger = new Club(users.aSpace()).noticed().rehearsed();
        as(club.secretary).delete(club.path()).then().statusCode(204);
        as(younger.secretary).delete(younger.path()).then().statusCode(204);

        try {
            clock.stopAt(Instant.now().plus(Duration.ofHours(4)));
            scheduler.tick();
        } finally {
            clock.run();
            Sql.of("DELETE FROM comment WHERE id = ?", vote).update(primary);
        }

        Club.internal().get("/internal/v1/meetings/" + younger.id()).then().statusCode(404);
    }

    @Test
    void onlyRowsThatItsVotesCannotHaveKeepAProposalFromBeingDeleted() {
        Sql restricting =
                Sql.of(
                        """
                        SELECT LOWER(TABLE_NAME) FROM information_schema.REFERENTIAL_CONSTRAINTS
                        WHERE CONSTRAINT_SCHEMA = DATABASE() AND REFERENCED_TABLE_NAME IN ('proposal', 'meeting')
                            AND DELETE_RULE <> 'CASCADE'
                        """);

        List<String> tables = restricting.list(primary, row -> row.getString(1));

        assertThat(tables)
                .as("a new table must cascade, or RehearsalScheduler must delete its rows")
                .containsExactlyInAnyOrder("comment", "proposal_action", "proposal_signature");
    }

    @Test
    void trusteesAreNotAskedAndTheEventsOfItsVoteAreMarked() {
        FakeServiceEvents voting = new FakeServiceEvents();
        voting.send(
                "voting-events",
                UUID.randomUUID(),
                "trustees.needed.v1",
                vote,
                "{\"spaceId\":\"%s\",\"proposalId\":\"%s\",\"task\":\"OPEN\",\"userIds\":[\"%s\"]}"
                        .formatted(club.space.id(), vote, club.member));
        // Events of one vote keep their order, so the cancellation is the last.
        voting.send(
                "voting-events",
                UUID.randomUUID(),
                "vote.failed.v1",
                vote,
                "{\"proposalId\":\"%s\",\"reason\":\"NOT_OPENED\"}".formatted(vote));

        assertThat(Fixture.eventsOf(SharedBacking.get(), vote, 2))
                .allSatisfy(
                        event -> assertThat(event.value()).containsPattern("\"rehearsal\": ?true"))
                .extracting(KafkaProbe::type)
                .containsExactly("proposal.published.v1", "proposal.canceled.v1");
    }

    private static ValidatableResponse get(RequestSpecification caller, String path) {
        return caller.header("Freshness-Token", now()).get(path).then();
    }
}
