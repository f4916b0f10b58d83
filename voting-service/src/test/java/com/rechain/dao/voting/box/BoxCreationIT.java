package com.rechain.dao.voting.box;

import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A vote can be used before its proposal's event has arrived. */
@QuarkusTest
class BoxCreationIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;

    @ParameterizedTest
    @ValueSource(strings = {"/tally", "/electorate", "/ballots"})
    void aPublishedProposalIsKnownOnEveryRoute(String route) {
        FakeSpace space = users.aSpace();
        Proposal proposal = published(Proposal.running(space.id()));

        VoterClient.of(space.aMember(1)).get(route, proposal).then().statusCode(200);
    }

    @Test
    void theEventThatComesLaterChangesNothing() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal proposal = published(Proposal.running(space.id()));
        voter.get("/tally", proposal).then().statusCode(200);
        votes.awaitElectorate(proposal.id());
        voter.cast(proposal, 1).then().statusCode(201);

        votes.publish(proposal);

        voter.get("/electorate", proposal).then().body("state", equalTo("READY"));
        voter.get("/tally", proposal).then().body("ballots", equalTo(1));
        voter.cast(proposal, 2).then().statusCode(200);
    }

    @Test
    void theVoteIsCanceledByTheEventsThatFollow() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(1));
        Proposal proposal = published(Proposal.running(space.id()));
        voter.get("/tally", proposal).then().statusCode(200);

        votes.publish(proposal);
        votes.cancel(proposal);

        voter.get("/result", proposal).then().statusCode(404).body("code", equalTo("no-result"));
    }

    @Test
    void aProposalUnknownToProposalServiceIsNotFound() {
        FakeSpace space = users.aSpace();

        VoterClient.of(space.aMember(1))
                .get("/tally", Proposal.running(space.id()))
                .then()
                .statusCode(404)
                .body("code", equalTo("not-found"));
    }

    @Test
    void rulesThatDoNotHaveTheAnnouncedHashAreNeverVotedUnder() {
        FakeSpace space = users.aSpace();
        Proposal proposal = Proposal.running(space.id());
        proposals.publish(proposal.id(), proposal.published("0".repeat(64)));

        VoterClient.of(space.aMember(1)).get("/tally", proposal).then().statusCode(404);
    }

    /** A proposal that is published, but whose event has not arrived yet. */
    private Proposal published(Proposal proposal) {
        proposals.publish(proposal.id(), proposal.published(proposal.rules().hash()));
        return proposal;
    }
}
