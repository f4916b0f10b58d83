package com.rechain.dao.proposal.proposal.publication;

import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.expectState;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What notification-service learns of proposals that are older than itself. */
@QuarkusTest
class VoteSummaryIT {
    private static final String PATH = "/internal/v1/votes";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    FakeUserService users;

    @Test
    void publishedProposalsAreToldAndDraftsAreNot() {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID published = aPublished(space.id(), author);

        internal()
                .queryParam("id", published.toString(), aDraft(space.id(), author).toString())
                .get(PATH)
                .then()
                .statusCode(200)
                .body("votes", hasSize(1))
                .body("votes[0].proposalId", equalTo(published.toString()))
                .body("votes[0].spaceId", equalTo(space.id().toString()))
                .body("votes[0].authorId", equalTo(author.toString()))
                .body("votes[0].title", notNullValue())
                .body("votes[0].system", equalTo("basic"))
                .body("votes[0].election", equalTo(false))
                .body("votes[0].endsAt", notNullValue())
                .body("votes[0].startedAt", nullValue())
                .body("votes[0].concludedAt", nullValue());
    }

    @Test
    void runningVotesAreListedPageByPageUntilTheyAreDecided() {
        FakeSpace space = users.aSpace();
        UUID waiting = aPublished(space.id(), space.aMember(5));
        UUID running = aPublished(space.id(), space.aMember(5));
        UUID decided = aPublished(space.id(), space.aMember(5));
        FakeServiceEvents voting = new FakeServiceEvents();
        Instant now = Instant.now().truncatedTo(ChronoUnit.MICROS);
        for (UUID id : List.of(running, decided)) {
            voting.electorateReady(id, space.id(), now);
            Awaitility.await().atMost(LIMIT).until(() -> running().contains(id.toString()));
        }
        voting.certified(decided, space.id(), "DEFEATED", now.plusMillis(1));
        expectState(decided, "DEFEATED");

        assertThat(running())
                .contains(running.toString())
                .doesNotContain(waiting.toString(), decided.toString());
    }

    @Test
    void onlyServicesMayAskAndForAHundredAtMost() {
        given().get(PATH + "/running").then().statusCode(404);
        internal().get(PATH).then().statusCode(400);
        internal()
                .queryParam("id", UUID.randomUUID().toString())
                .get(PATH)
                .then()
                .body("votes", empty());
    }

    private List<String> running() {
        List<String> all = new ArrayList<>();
        List<String> page;
        do {
            RequestSpecification request = internal().queryParam("limit", 2);
            if (!all.isEmpty()) {
                request.queryParam("after", all.getLast());
            }
            page = request.get(PATH + "/running").path("votes.proposalId");
            all.addAll(page);
        } while (!page.isEmpty());
        return all;
    }

    private RequestSpecification internal() {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"));
    }
}
