package com.rechain.dao.voting.box.electorate.freeze;

import static com.rechain.dao.test.fake.FakeToken.anAddress;
import static com.rechain.dao.test.fake.FakeToken.idOf;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.kind.FreezeQueue;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Freezes the holders of a token, waits for their reading, and gives up. */
@QuarkusTest
class HolderElectorateIT {
    FakeUserService users;
    BackingServices backing;

    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject Primary primary;
    @Inject MovableClock clock;
    @Inject ElectorateFreezer freezer;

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
    void holdersVoteInPlaceOfMembersAndTheLogHasTheirBlock() {
        space.aMember(100);

        Proposal proposal = votes.open(proposal());

        String leaf =
                "{\"address\":\"%s\",\"ownWeight\":\"5\",\"receivedWeight\":\"0\",\"voterId\":\"%s\"}"
                        .formatted(ada, idOf(ada));
        String root =
                HexFormat.of()
                        .formatHex(MerkleTree.leafHash(leaf.getBytes(StandardCharsets.UTF_8)));
        get(proposal, "/electorate")
                .body("totalWeight", equalTo("5"))
                .body("merkleRoot", equalTo(root))
                .body("block.number", equalTo(FakeToken.BLOCK_NUMBER))
                .body("block.hash", equalTo(FakeToken.BLOCK_HASH))
                .body("block.time", equalTo(FakeToken.BLOCK_TIME.toString()));
        get(proposal, "/electorate/" + idOf(ada)).body("leafHash", equalTo(root));
        assertThat(token.askedAt()).containsExactly(proposal.startsAt());
        assertThat(record(proposal, VoteRecord.Kind.ELECTORATE))
                .contains(
                        "\"blockNumber\":\"4711\"",
                        "\"blockHash\":\"" + FakeToken.BLOCK_HASH,
                        "\"blockTime\":\"" + FakeToken.BLOCK_TIME,
                        "\"weightUnit\":\"DEMO\"");
    }

    @Test
    void aDelegateWithoutTokensIsListedAndGetsACredential() {
        token.delegate(ada, bob);

        Proposal proposal = votes.open(secret());

        get(proposal, "/electorate").body("voters", equalTo(2)).body("proxies", equalTo(1));
        get(proposal, "/electorate/voters").body("items.address", containsInAnyOrder(ada, bob));
        get(proposal, "/electorate/" + idOf(bob))
                .body("address", equalTo(bob))
                .body("weight", equalTo("5"))
                .body("received.ownerAddress", equalTo(List.of(ada)));
        assertThat(ledger.row(proposal.id()).delegated()).isTrue();
        VoterClient.of(idOf(bob)).get("/ballot/credential", proposal).then().statusCode(200);
    }

    @Test
    void theVoteSaysWhyItWaitsAndOpensAfterwards() {
        Proposal proposal = proposal();
        token.waitFor("FINALITY");
        votes.publish(proposal);
        awaitElectorate(proposal, "waitingFor", "FINALITY");
        token.waitFor("an error without a known reason");
        awaitElectorate(proposal, "waitingFor", "HOLDERS");
        token.waitFor("NODES");
        awaitElectorate(proposal, "waitingFor", "NODES");

        get(proposal, "/electorate").body("state", equalTo("WAITING")).body("block", nullValue());
        get(proposal, "/holders/" + ada)
                .statusCode(404)
                .body("detail", containsString("not opened"));
        token.completeReading();
        votes.awaitElectorate(proposal.id());
        get(proposal, "/electorate").body("voters", equalTo(1)).body("waitingFor", nullValue());
    }

    @Test
    void aLongFreezeDelaysNoMembersAndCannotOpenAfterAQuarter() {
        Proposal ofHolders = proposal();
        Proposal ofMembers = Proposal.running(users.aSpace().id());
        token.serveEndlessPages();
        try {
            votes.publish(ofHolders);
            Votes.await(() -> !token.askedAt().isEmpty());
            votes.publish(ofMembers);
            Votes.await(() -> ledger.state(ofMembers.id()).equals("OPEN"));
            clock.stopAt(ofHolders.startsAt().plusSeconds(152));
        } finally {
            token.completeReading();
        }

        Votes.await(() -> !ledger.state(ofHolders.id()).equals("WAITING"));
        assertThat(ledger.state(ofHolders.id())).isEqualTo("CANCELED");
    }

    @Test
    void afterAQuarterOfItsTimeTheVoteIsCanceled() {
        token.waitFor("NODES");
        Proposal proposal = proposal();

        assertFails(
                proposal.during(proposal.startsAt().minusSeconds(200), proposal.endsAt()),
                "NODES_FAILED");
    }

    @Test
    void tooManyHoldersCancelTheVoteAtOnce() {
        token.reportTooManyHolders();

        assertFails(proposal(), "TOO_MANY_HOLDERS");
    }

    @Test
    void balancesThatDoNotAddUpCancelTheVoteAtOnce() {
        token.reportSupplyMismatch();

        assertFails(proposal(), "SUPPLY_MISMATCH");
    }

    @Test
    void theLimitsOfASecretVoteCountAllHolders() {
        token.hold(bob, SecretLimits.WEIGHT.longValueExact() - 4);

        assertFails(secret(), "TOO_LARGE");
    }

    private void assertFails(Proposal proposal, String reason) {
        votes.publish(proposal);
        awaitElectorate(proposal, "state", "CANCELED");

        String payload =
                new KafkaProbe(backing)
                        .await("voting-events", "vote.failed.v1", proposal.id())
                        .value();
        EventContract.assertKept("vote.failed.v1", payload);
        assertThat(payload).contains(reason);
        assertThat(ledger.state(proposal.id())).isEqualTo("CANCELED");
        assertThat(ledger.entries(proposal.id())).isZero();
    }

    private void awaitElectorate(Proposal proposal, String field, String value) {
        Votes.await(() -> {
            freezer.freezeSome(FreezeQueue.HOLDERS);
            return value.equals(get(proposal, "/electorate").extract().path(field));
        });
    }

    private String record(Proposal proposal, VoteRecord.Kind kind) {
        return primary.call(connection -> LogRecordRows.document(connection, proposal.id(), kind))
                .orElseThrow();
    }

    private Proposal secret() {
        return proposal()
                .ruledBy("{\"secret\":\"belenios-3.3.0\",\"token\":%s}".formatted(token.rule()));
    }

    private Proposal proposal() {
        return Proposal.running(space.id()).ruledBy(token.rules());
    }

    private static ValidatableResponse get(Proposal proposal, String path) {
        return given().get("/api/v1/proposals/" + proposal.id() + path).then();
    }
}
