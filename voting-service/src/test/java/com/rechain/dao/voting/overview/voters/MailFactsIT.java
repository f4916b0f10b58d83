package com.rechain.dao.voting.overview.voters;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.test.security.TestTokens;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests what notification-service learns of a vote: ballots that were cast by link, turnout, voters
 * and result.
 */
@QuarkusTest
class MailFactsIT {
    private static final String BY_LINK = "ballot.cast-by-link.v1";

    FakeUserService users;
    BackingServices backing;

    @Inject Votes votes;
    @Inject MovableClock clock;

    @Test
    void onlyAStoredBallotThatWasCastByLinkHasAnEventOfItsOwn() {
        FakeSpace space = users.aSpace();
        UUID ada = space.aMember(1);
        VoterClient ben = VoterClient.of(space.aMember(1));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        VoterClient link = new VoterClient(ada, TestTokens.ofBallotLink(ada, proposal.id()));

        String castAt = link.cast(proposal, 1).then().statusCode(201).extract().path("castAt");
        link.cast(proposal, 1).then().statusCode(200);
        link.cast(proposal, 9).then().statusCode(422);
        link.cast(proposal, 2).then().statusCode(200);
        ben.cast(proposal, 1).then().statusCode(201);
        VoterClient.of(ada).cast(proposal, 3).then().statusCode(200);

        KafkaProbe probe = new KafkaProbe(backing);
        probe.await("voting-events", event -> event.value().contains(ada + "\",\"revision\":3"));
        List<String> told =
                probe
                        .all("voting-events", event -> proposal.id().toString().equals(event.key()))
                        .stream()
                        .filter(event -> KafkaProbe.type(event).equals(BY_LINK))
                        .map(event -> event.value())
                        .toList();
        assertThat(told).hasSize(2);
        EventContract.assertKept(BY_LINK, told.getFirst());
        assertThat(told.getFirst())
                .isEqualTo(
                        "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"voterId\":\"%s\",\"castAt\":\"%s\"}"
                                .formatted(proposal.id(), space.id(), ada, castAt));
    }

    @Test
    void aHiddenVoteTellsItsTurnoutAndAfterTheCloseItsResult() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        UUID absent = space.aMember(3);
        Instant now = Instant.now().truncatedTo(ChronoUnit.MICROS);
        Proposal proposal =
                votes.open(
                        Proposal.running(space.id())
                                .during(now.minusSeconds(5), now.plusSeconds(120))
                                .hidden());
        voter.cast(proposal, 1).then().statusCode(201);

        assertThat(internal(proposal, "turnout").jsonPath().<String, Object>getMap("$"))
                .isEqualTo(
                        Map.of("voters", 2, "totalWeight", "8", "ballots", 1, "castWeight", "5"));
        internal(proposal, "result").then().statusCode(404);

        clock.stopAt(proposal.endsAt().plusSeconds(2));
        votes.close(proposal);

        internal(proposal, "result")
                .then()
                .statusCode(200)
                .body("decidedBy", equalTo("APPROVAL"))
                .body("result.scores.score", contains("5", "0", "0"));
        List<String> all = Stream.of(voter.userId(), absent).map(UUID::toString).sorted().toList();
        internal(proposal, "voters?limit=1")
                .then()
                .body("voters", contains(all.getFirst()))
                .body("next", equalTo(all.getFirst()));
        internal(proposal, "voters?after=" + all.getFirst())
                .then()
                .body("voters", contains(all.getLast()))
                .body("next", nullValue());
        for (String route : List.of("turnout", "result", "voters")) {
            given().get("/internal/v1/proposals/{id}/" + route, proposal.id())
                    .then()
                    .statusCode(404);
        }
    }

    @Test
    void beforeTheElectorateIsFrozenThereIsNoTurnout() {
        Instant now = Instant.now();
        Proposal proposal =
                Proposal.running(users.aSpace().id())
                        .during(now.plusSeconds(600), now.plusSeconds(1_200));
        internal(proposal, "turnout").then().statusCode(404);

        votes.publish(proposal);

        internal(proposal, "turnout").then().statusCode(409);
        internal(proposal, "voters").then().statusCode(404);
    }

    private Response internal(Proposal proposal, String route) {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .get("/internal/v1/proposals/{id}/" + route, proposal.id());
    }
}
