package com.rechain.dao.voting.casting;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.backing.PausedReplica;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Voters who send only their access token can read their ballots at once, even if the replica lags.
 */
@QuarkusTest
@DisabledIfSystemProperty(
        named = "dao.backing",
        matches = "vitess",
        disabledReason = "vtgate cannot pause a replica")
class PlainClientIT {
    BackingServices backing;
    FakeUserService users;

    @Inject Votes votes;

    @Test
    void ballotsAndTheirTallyAreReadBack() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        try (PausedReplica _ = new PausedReplica(backing)) {
            voter.cast(proposal, 1).then().statusCode(201);
            voter.get("/ballot", proposal).then().body("choice", equalTo(1));
            voter.get("/ballots", proposal).then().body("items.choice", contains(1));
            voter.get("/tally", proposal).then().body("ballots", equalTo(1));

            voter.cast(proposal, 2).then().statusCode(200);
            voter.get("/ballots", proposal).then().body("items.choice", contains(2));
            voter.with().get("/api/v1/users/me/ballots").then().body("items.choice", contains(2));
        }
    }
}
