package com.rechain.dao.voting.overview.personaldata;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.security.TestTokens;
import com.rechain.dao.test.stored.StoredTexts;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import com.rechain.dao.voting.support.WalletClient;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Voters get all their ballots with receipts. Their names are not stored here at all. */
@QuarkusTest
class CastBallotsIT {
    BackingServices backing;
    FakeUserService users;

    @Inject Votes votes;
    @Inject Primary primary;

    @Test
    void aVoteHasItsReceiptAndTheBallotsThatItReplaced() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        voter.put(proposal, "{\"choice\":1,\"reason\":\"It is time.\"}").then().statusCode(201);
        Response second = voter.cast(proposal, 2);

        JsonPath data = data(voter);

        assertThat(data.getList("votes.proposalId")).containsExactly(proposal.id().toString());
        assertThat(data.getString("votes[0].title")).isEqualTo("A title");
        assertThat(data.getString("votes[0].state")).isEqualTo("ACTIVE");
        assertThat(data.getString("votes[0].weight")).isEqualTo("5");
        assertThat(data.getInt("votes[0].ballot.revision")).isEqualTo(2);
        assertThat(data.getString("votes[0].ballot.choiceText")).isEqualTo("Against");
        assertThat(data.getMap("votes[0].ballot.receipt")).isEqualTo(second.jsonPath().getMap("$"));
        assertThat(data.getList("votes[0].replacedBallots.reason")).containsExactly("It is time.");
        assertThat(data.getList("votes[0].replacedBallots.choice")).containsExactly(1);
    }

    @Test
    void signedBallotsHaveTheirSignatures() {
        FakeSpace space = users.aSpace();
        FakeToken token = users.aToken(space);
        WalletClient holder = WalletClient.holding(token, 5);
        Proposal proposal = votes.open(Proposal.running(space.id()).ruledBy(token.rules()));
        String first = holder.sign(proposal, "1").path("signature").asText();
        holder.cast(proposal, "1");
        holder.cast(proposal, "2");

        JsonPath data = data(holder.signedIn());

        assertThat(data.getList("votes[0].replacedBallots.signature")).containsExactly(first);
        assertThat(data.getString("votes[0].ballot.signature"))
                .hasSameSizeAs(first)
                .isNotEqualTo(first);
    }

    @Test
    void moreVotesThanAPageAreAllThere() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        List<String> cast = new ArrayList<>();
        for (int i = 0; i < 101; i++) {
            Proposal proposal = votes.open(Proposal.running(space.id()));
            voter.cast(proposal, 1).then().statusCode(201);
            cast.add(proposal.id().toString());
        }

        assertThat(data(voter).getList("votes.proposalId", String.class)).isEqualTo(cast);
    }

    @Test
    void noColumnHasTheNameOfAVoter() {
        FakeSpace space = users.aSpace();
        UUID ada = space.aMember(5);
        String handle = "ada-" + ada.toString().substring(24);
        Proposal proposal = votes.open(Proposal.running(space.id()));

        new VoterClient(ada, TestTokens.draft(ada, handle).signed())
                .cast(proposal, 1, "first")
                .then()
                .statusCode(201);

        List<String> places = primary.call(connection -> StoredTexts.find(connection, handle));
        assertThat(places).isEmpty();
    }

    private JsonPath data(VoterClient voter) {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/people/{id}/data", voter.userId())
                .then()
                .statusCode(200)
                .extract()
                .jsonPath();
    }
}
