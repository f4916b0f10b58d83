package com.rechain.dao.voting.token.holder;

import static com.rechain.dao.test.fake.FakeToken.anAddress;
import static com.rechain.dao.test.fake.FakeToken.idOf;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tells a wallet its weight, or why it has none. */
@QuarkusTest
class HolderStandingIT {
    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;

    private final String ada = anAddress();
    private final String bob = anAddress();
    private FakeSpace space;
    private FakeToken token;

    @BeforeEach
    void aCommunity() {
        space = users.aSpace();
        token = users.aToken(space);
        token.hold(ada, 5);
    }

    @Test
    void aGuestLearnsTheWeightAndTheDelegate() {
        token.delegate(ada, bob);
        Proposal proposal = votes.open(proposal());

        holder(proposal, Address.of(ada).checksummed())
                .body("address", equalTo(ada))
                .body("voterId", equalTo(idOf(ada).toString()))
                .body("ownWeight", equalTo("5"))
                .body("delegate", equalTo(bob))
                .body("reason", nullValue());
        holder(proposal, bob)
                .body("ownWeight", equalTo("0"))
                .body("weight", equalTo("5"))
                .body("delegate", nullValue());
    }

    @Test
    void anAddressWithoutAVoteGetsBlockBalanceAndReason() {
        token.hold(bob, new BigInteger("1999999999999999999"));
        token.minimum(2);
        token.exclude(ada);
        Proposal proposal = votes.open(proposal());

        holder(proposal, bob)
                .body("weight", equalTo("0"))
                .body("block.number", equalTo(FakeToken.BLOCK_NUMBER))
                .body("block.time", equalTo(FakeToken.BLOCK_TIME.toString()))
                .body("balance", equalTo("1999999999999999999"))
                .body("reason", equalTo("BELOW_MINIMUM"));
        holder(proposal, ada).body("reason", equalTo("EXCLUDED"));
        holder(proposal, anAddress())
                .body("balance", equalTo("0"))
                .body("reason", equalTo("NO_BALANCE"));
    }

    @Test
    void anOutageIsNoBalanceOfZero() {
        votes.dispatch(
                "space.created.v1",
                space.id(),
                "{\"spaceId\":\"%s\",\"visibility\":\"PUBLIC\"}".formatted(space.id()));
        Proposal proposal = votes.open(proposal());
        users.startOutage();
        try {
            holder(proposal, ada).body("weight", equalTo("5"));
            holder(proposal, bob).body("balance", nullValue()).body("reason", nullValue());
        } finally {
            users.clearFaults();
        }
    }

    @ParameterizedTest
    @CsvSource({"PUBLIC_LIVE, 0", "HIDDEN_UNTIL_CLOSE, 5"})
    void weightThatWasTakenBackShowsOnlyInAVisibleVote(String visibility, String weight) {
        token.delegate(ada, bob);
        String rules = "{\"visibility\":\"%s\",\"token\":%s}".formatted(visibility, token.rule());
        Proposal proposal = votes.open(proposal().ruledBy(rules));
        ledger.tamper(
                "UPDATE electorate_entry SET overridden_weight = received_weight WHERE proposal_id = ?",
                proposal.id());

        holder(proposal, bob).body("weight", equalTo(weight));
    }

    @Test
    void badRequestsNameTheirCause() {
        Proposal ofMembers = votes.open(Proposal.running(users.aSpace().id()));

        get(ofMembers, "/holders/0x12").statusCode(400).body("errors[0].field", equalTo("address"));
        get(ofMembers, "/holders/" + ada)
                .statusCode(404)
                .body("detail", containsString("Members vote"));
    }

    @Test
    void followingLateIsNotTheReasonForHavingNoVote() {
        Proposal proposal = votes.open(proposal());
        space.invitations().accept(UUID.randomUUID(), idOf(bob));

        assertThat(mine(bob, "ineligible-votes").getList("items.reason"))
                .containsExactly("NO_WEIGHT");
    }

    @Test
    void aHolderWhoFollowsAnotherSpaceSeesANewVoteAtOnce() {
        users.aSpace().joinsAgain(idOf(ada), Instant.EPOCH);
        assertThat(mine(ada, "pending-votes").getList("items")).isEmpty();

        Proposal proposal = votes.open(proposal());

        assertThat(mine(ada, "pending-votes").getList("items.proposalId"))
                .containsExactly(proposal.id().toString());
    }

    private static JsonPath mine(String address, String list) {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        return VoterClient.of(idOf(address))
                .with()
                .header("Freshness-Token", "voting-service=" + now)
                .get("/api/v1/users/me/" + list)
                .jsonPath();
    }

    private static ValidatableResponse holder(Proposal proposal, String address) {
        return get(proposal, "/holders/" + address).statusCode(200);
    }

    private Proposal proposal() {
        return Proposal.running(space.id()).ruledBy(token.rules());
    }

    private static ValidatableResponse get(Proposal proposal, String path) {
        return given().get("/api/v1/proposals/" + proposal.id() + path).then();
    }
}
