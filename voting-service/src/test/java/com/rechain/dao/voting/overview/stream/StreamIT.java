package com.rechain.dao.voting.overview.stream;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.test.event.EventStream;
import com.rechain.dao.test.event.EventStream.Event;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.counting.tally.TallyService;
import com.rechain.dao.voting.counting.tally.TallyView;
import com.rechain.dao.voting.counting.tally.VersionedTally;
import com.rechain.dao.voting.overview.summary.SharedSummaries;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that people who may see a tally can watch it change. */
@QuarkusTest
class StreamIT {
    private static final Set<String> UNDECIDED = Set.of("ACTIVE", "TALLYING");

    FakeUserService users;

    @TestHTTPResource("/api/v1/proposals/")
    URI proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject StreamConfig config;
    @Inject SharedSummaries summaries;
    @Inject TallyService tallies;
    @Inject BallotBoxes boxes;

    private final List<EventStream> streams = new ArrayList<>();
    private FakeSpace space;
    private VoterClient voter;
    private VoterClient second;

    @BeforeEach
    void aSpaceWithTwoVoters() {
        in(users.aSpace());
    }

    @AfterEach
    void tidy() {
        clock.run();
        streams.forEach(EventStream::close);
    }

    @Test
    void theTallyComesAtOnceAndThenAtEachChange() {
        Proposal proposal = votes.open(Proposal.running(space.id()));
        EventStream stream = open(proposal);

        assertThat(stream.status()).isEqualTo(200);
        assertThat(stream.header("Content-Type")).startsWith("text/event-stream");
        assertThat(stream.header("Cache-Control")).isEqualTo("private, no-store");
        assertThat(stream.header("X-Accel-Buffering")).isEqualTo("no");
        Event first = stream.next();
        assertThat(first.data().path("ballots").asInt()).isZero();
        assertThat(first.data().path("state").asText()).isEqualTo("ACTIVE");
        voter.cast(proposal, 1).then().statusCode(201);

        Event changed = stream.next();

        assertThat(changed.id()).isNotEqualTo(first.id());
        assertThat(changed.data().path("ballots").asInt()).isEqualTo(1);
        assertThat(changed.data().at("/scores/0/score").asText()).isEqualTo("5");
    }

    @Test
    void aVoterCanAskToGetTheirStatusAndPendingVotesFirst() {
        Proposal proposal = votes.open(Proposal.running(space.id()));
        Proposal next = votes.open(Proposal.running(space.id()));
        voter.cast(proposal, 1).then().statusCode(201);
        String tally =
                open(proposal, as(voter)).next(data -> data.path("ballots").asInt() == 1).id();

        EventStream stream =
                openWith(
                        "status=true&pending=true",
                        proposal,
                        "Authorization",
                        "Bearer " + voter.token(),
                        "Last-Event-ID",
                        tally);

        JsonNode own = stream.next().data();
        assertThat(own.at("/status/ballot/revision").asInt()).isOne();
        assertThat(own.at("/pending/items").findValuesAsText("proposalId"))
                .containsExactly(next.id().toString());
        assertThat(stream.next().id()).isEqualTo(tally);
        assertThat(openWith("status=true", proposal, as(second)).next().data().fieldNames())
                .toIterable()
                .containsExactly("status");
        assertThat(openWith("status=true", proposal).next().data().has("ballots")).isTrue();
    }

    @Test
    void talliesThatAreReadTogetherEqualThoseReadAloneAndHiddenOnesAreLeftOut() {
        Proposal one = votes.open(Proposal.running(space.id()));
        Proposal other = votes.open(Proposal.running(space.id()));
        Proposal hidden = votes.open(Proposal.running(space.id()).hidden());
        voter.cast(one, 1).then().statusCode(201);
        second.cast(other, 2).then().statusCode(201);

        List<VersionedTally> together =
                summaries.readTallies(
                        List.of(one.id(), other.id(), hidden.id()), ReplicaReads.NEWEST);

        assertThat(together)
                .extracting(read -> read.view().withoutTime())
                .containsExactlyInAnyOrder(alone(one), alone(other));
    }

    @Test
    void aClientGoesOnWhereItStopped() {
        Proposal proposal = votes.open(Proposal.running(space.id()));
        String last = open(proposal).next().id();

        EventStream again = open(proposal, "Last-Event-ID", last);
        voter.cast(proposal, 1).then().statusCode(201);
        assertThat(again.next().data().path("ballots").asInt()).isEqualTo(1);

        EventStream late = open(proposal, "Last-Event-ID", last);
        assertThat(late.next().data().path("ballots").asInt()).isEqualTo(1);
    }

    @Test
    void theStreamEndsAfterTheResult() {
        Proposal proposal = votes.open(Proposal.running(space.id()));
        voter.cast(proposal, 1).then().statusCode(201);
        EventStream stream = open(proposal);
        assertThat(stream.next().data().path("state").asText()).isEqualTo("ACTIVE");

        clock.stopAt(proposal.endsAt().plusSeconds(2));
        votes.close(proposal);

        Event result = stream.next(data -> !UNDECIDED.contains(data.path("state").asText()));
        assertThat(stream.awaitEnd()).isEmpty();
        EventStream afterwards = open(proposal);
        assertThat(afterwards.next().id()).isEqualTo(result.id());
        assertThat(afterwards.awaitEnd()).isEmpty();
        // A browser connects again after each end, until it gets 204.
        assertThat(open(proposal, "Last-Event-ID", result.id()).status()).isEqualTo(204);
    }

    @Test
    void theStreamEndsWhenTheVoteIsCanceled() {
        Proposal proposal = votes.open(Proposal.running(space.id()));
        EventStream stream = open(proposal);

        votes.cancel(proposal);

        stream.next(data -> data.path("state").asText().equals("CANCELED"));
        assertThat(stream.awaitEnd()).isEmpty();
    }

    @Test
    void whatTheTallyRefusesIsNotStreamed() {
        Proposal hidden = votes.open(Proposal.running(space.id()).hidden());
        Proposal secret = votes.open(Proposal.running(users.aSpace("PRIVATE").id()));

        assertThat(open(hidden).status()).isEqualTo(423);
        assertThat(open(secret).status()).isEqualTo(404);
        assertThat(open(secret, as(voter)).status()).isEqualTo(404);
        assertThat(open(Proposal.running(space.id())).status()).isEqualTo(404);
    }

    @Test
    void aFormerMemberGetsNothingMore() {
        in(users.aSpace("PRIVATE"));
        VoterClient former = VoterClient.of(space.aMember(1));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        EventStream theirs = open(proposal, as(former));
        EventStream ours = open(proposal, as(second));
        theirs.next();

        space.remove(former.userId());
        Votes.await(() -> former.get("/tally", proposal).statusCode() == 404);
        voter.cast(proposal, 1).then().statusCode(201);

        ours.next(data -> data.path("ballots").asInt() == 1);
        assertThat(theirs.awaitEnd()).isPresent();
        assertThat(open(proposal, as(former)).status()).isEqualTo(404);
    }

    @Test
    void aSessionThatHasEndedGetsNothingMore() {
        in(users.aSpace("PRIVATE"));
        UUID session = UUID.randomUUID();
        VoterClient signedOut = VoterClient.of(space.aMember(1), session);
        Proposal proposal = votes.open(Proposal.running(space.id()));
        EventStream theirs = open(proposal, as(signedOut));
        theirs.next();

        users.endSession(session);
        Votes.await(() -> signedOut.get("/tally", proposal).statusCode() == 404);
        voter.cast(proposal, 1).then().statusCode(201);

        assertThat(theirs.awaitEnd()).isPresent();
    }

    @Test
    void anAccountCannotHaveAnyNumberOfStreams() {
        Proposal proposal = votes.open(Proposal.running(space.id()));
        for (int i = 0; i < config.maxPerAccount(); i++) {
            assertThat(open(proposal, as(voter)).status()).isEqualTo(200);
        }

        EventStream refused = open(proposal, as(voter));

        assertThat(refused.status()).isEqualTo(429);
        assertThat(refused.header("Retry-After")).isNotEmpty();
        assertThat(open(proposal, as(second)).status()).isEqualTo(200);
        streams.getFirst().close();
        Votes.await(() -> open(proposal, as(voter)).status() == 200);
    }

    @Test
    void theHeadOfAStreamDoesNotOpenOne() {
        Proposal proposal = votes.open(Proposal.running(space.id()));

        for (int i = 0; i <= config.maxPerAccount(); i++) {
            voter.with()
                    .head("/api/v1/proposals/{id}/stream", proposal.id())
                    .then()
                    .statusCode(200);
        }
        given().accept("application/json")
                .get("/api/v1/proposals/{id}/stream", proposal.id())
                .then()
                .statusCode(406);
    }

    private void in(FakeSpace other) {
        space = other;
        voter = VoterClient.of(space.aMember(5));
        second = VoterClient.of(space.aMember(3));
    }

    private EventStream open(Proposal proposal, String... headers) {
        return openWith("", proposal, headers);
    }

    private EventStream openWith(String query, Proposal proposal, String... headers) {
        EventStream stream =
                EventStream.open(
                        proposals.resolve(
                                proposal.id() + "/stream" + (query.isEmpty() ? "" : "?" + query)),
                        headers);
        streams.add(stream);
        return stream;
    }

    private static String[] as(VoterClient who) {
        return new String[] {"Authorization", "Bearer " + who.token()};
    }

    private TallyView alone(Proposal proposal) {
        return tallies.read(boxes.find(proposal.id()).orElseThrow(), 0).view().withoutTime();
    }
}
