package com.rechain.dao.proposal.space.directory;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.now;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;

import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.proposal.space.DirectoryLookup;
import com.rechain.dao.proposal.space.SpaceReference;
import com.rechain.dao.proposal.space.SpaceVisibility;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * What this service knows about spaces: from events, and from user-service if an event is missing.
 */
@QuarkusTest
class SpaceEventsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    @Inject SpaceDirectory spaces;

    private final FakeServiceEvents events = new FakeServiceEvents();

    @Test
    void proposalsAreHiddenWhenTheirSpaceTurnsPrivate() {
        FakeSpace space = users.aSpace("PUBLIC");
        UUID author = space.aMember(5);
        UUID id = aPublished(space.id(), author);
        given().get(PROPOSAL, id).then().statusCode(200);
        given().get(PROPOSALS).then().body("items.id", hasItem(id.toString()));

        events.spaceChanged(space.id(), "PRIVATE", 1, Instant.now());

        await().atMost(LIMIT).untilAsserted(() -> given().get(PROPOSAL, id).then().statusCode(404));
        given().get(PROPOSALS).then().statusCode(200).body("items.id", not(hasItem(id.toString())));
        given().get(PROPOSALS + "?spaceId=" + space.id()).then().statusCode(404);
        as(author).header("Freshness-Token", now()).get(PROPOSAL, id).then().statusCode(200);
    }

    @Test
    void anOlderChangeNeverUndoesANewerOne() {
        UUID space = UUID.randomUUID();
        UUID unknown = UUID.randomUUID();

        events.spaceCreated(space, "PUBLIC", UUID.randomUUID(), Instant.now());
        events.spaceChanged(space, "PRIVATE", 3, Instant.now());
        events.spaceChanged(space, "UNLISTED", 2, Instant.now());
        events.spaceCreated(space, "PUBLIC", UUID.randomUUID(), Instant.now());
        await().atMost(LIMIT).until(() -> visibility(space) == SpaceVisibility.PRIVATE);
        events.spaceChanged(space, "UNLISTED", 4, Instant.now());
        await().atMost(LIMIT).until(() -> visibility(space) == SpaceVisibility.UNLISTED);

        assertThat(spaces.find(space))
                .isEqualTo(
                        new DirectoryLookup.Known(
                                new SpaceReference(
                                        space,
                                        "harbour",
                                        "Harbour",
                                        SpaceVisibility.UNLISTED,
                                        4,
                                        null)));
        assertThat(spaces.find(unknown)).isInstanceOf(DirectoryLookup.NoSuchSpace.class);
    }

    @Test
    void aSpaceIsFetchedIfItsEventHasNotArrived() {
        FakeSpace space = users.aSpace("UNLISTED");

        assertThat(visibility(space.id())).isEqualTo(SpaceVisibility.UNLISTED);
        users.startOutage();
        try {
            assertThat(visibility(space.id())).isEqualTo(SpaceVisibility.UNLISTED);
            assertThat(spaces.find(UUID.randomUUID())).isInstanceOf(DirectoryLookup.Unknown.class);
        } finally {
            users.clearFaults();
        }
    }

    private SpaceVisibility visibility(UUID space) {
        return spaces.find(space) instanceof DirectoryLookup.Known(SpaceReference known)
                ? known.visibility()
                : null;
    }
}
