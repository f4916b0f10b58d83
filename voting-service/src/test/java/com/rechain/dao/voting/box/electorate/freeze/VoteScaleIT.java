package com.rechain.dao.voting.box.electorate.freeze;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

/** A vote has the decimals and the unit of its start, whatever its space does later. */
@QuarkusTest
class VoteScaleIT {
    private static final String VOTE = "/api/v1/proposals/{id}";

    BackingServices backing;
    FakeUserService users;
    @Inject Votes votes;
    @Inject MovableClock clock;

    @Test
    void listsExportsAndMailsGetTheScaleOfTheStart() {
        FakeSpace space = users.aSpace();
        space.scale(2, "shares");
        VoterClient voter = VoterClient.of(space.aMember(1250));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        space.scale(4, "m2");

        Votes.await(() ->
                voter.with()
                        .get("/api/v1/users/me/pending-votes")
                        .asString()
                        .contains(
                                "\"weight\":\"1250\",\"weightDecimals\":2,\"weightUnit\":\"shares\""));
        voter.cast(proposal, 1).then().statusCode(201).body("weight", equalTo("1250"));
        clock.stopAt(proposal.endsAt().plusSeconds(2));
        votes.close(proposal);

        Votes.await(() -> given().get(VOTE + "/result/export", proposal.id()).statusCode() == 200);
        assertThat(given().get(VOTE + "/result/export", proposal.id()).asString())
                .contains("1,For,12.5,", ",1,12.5,1,12.5,", ",A title,shares\r\n");
        assertThat(voter.with().get(VOTE + "/ballots/export", proposal.id()).asString())
                .contains(",For,1,12.5,12.5,", ",shares,2\r\n");
        given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/proposals/{id}/result", proposal.id())
                .then()
                .body("result.cast.weight", equalTo("1250"))
                .body("weights.decimals", equalTo(2))
                .body("scores.unit", equalTo("shares"));
    }

    @Test
    void theElectorateGetsTheDecimalsOfTheAmountsInTheRules() {
        FakeSpace space = users.aSpace();
        space.scale(3, "shares");
        VoterClient voter = VoterClient.of(space.aMember(12_500));
        Proposal proposal = Proposal.running(space.id());

        votes.dispatch(
                "proposal.published.v1",
                proposal.id(),
                "{\"weightDecimals\":1,"
                        + proposal.published(proposal.rules().hash()).substring(1));
        votes.awaitElectorate(proposal.id());

        voter.cast(proposal, 1).then().statusCode(201).body("weight", equalTo("125"));
    }
}
