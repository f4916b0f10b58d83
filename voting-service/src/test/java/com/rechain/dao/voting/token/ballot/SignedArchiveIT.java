package com.rechain.dao.voting.token.ballot;

import static com.rechain.dao.voting.support.WalletClient.put;
import static com.rechain.dao.voting.support.WalletClient.typedData;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.token.SignatureConfig;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.SampleVotes;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.WalletClient;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Signed votes are counted, and the verifier accepts all that it can check without a node. */
@QuarkusTest
class SignedArchiveIT {
    FakeUserService users;

    @Inject ArchiveFixture archives;
    @Inject SecretFixture secrets;
    @Inject Ledger ledger;
    @Inject MovableClock clock;
    @Inject VoteCloser closer;
    @Inject SignatureConfig config;

    private FakeSpace space;
    private FakeToken token;
    private WalletClient ada;

    @BeforeEach
    void aTokenWithAHolder() {
        space = users.aSpace();
        token = users.aToken(space);
        ada = WalletClient.holding(token, 40);
    }

    /** One test, so that all votes share the wait for the log. */
    @Test
    void everySystemWithAChangedBallotAndWeightThatIsTakenBack() {
        WalletClient bob = WalletClient.holding(token, 7);
        token.delegate(bob.address(), ada.address());
        token.delegate(WalletClient.holding(token, 100).address(), ada.address());
        List<Proposal> proposals = Stream.of(SystemName.values()).map(this::open).toList();
        for (Proposal proposal : proposals) {
            List<String> choices = SampleVotes.choices(proposal.rules().system());
            ada.cast(proposal, choices.getLast())
                    .then()
                    .statusCode(201)
                    .body("weight", equalTo("147"));
            put(
                            proposal,
                            bob.sign(
                                    proposal,
                                    bob.ballot(choices.getLast()).put("reason", "Zu \"teuer\" ✓")))
                    .then()
                    .statusCode(201);
            ada.cast(proposal, choices.getFirst())
                    .then()
                    .statusCode(200)
                    .body("weight", equalTo("140"));
        }

        VoterClient reader = ada.signedIn();
        for (Proposal proposal : proposals.reversed()) {
            archives.close(proposal, reader);
            assertChecked(proposal);
        }
    }

    @Test
    void aSplitBallotCanBeSignedInPercent() {
        Proposal proposal = open(SystemName.WEIGHTED);
        ObjectNode ballot = ada.ballot("{\"2\":3}").put("revision", 1);
        JsonNode typed = typedData(proposal, ballot);
        String option =
                StrictJson.parse(typed.at("/message/choice").asText())
                        .orElseThrow()
                        .fieldNames()
                        .next();
        typed.withObject("/message").put("choice", option + " 100.0% (3)");
        String signature = ada.key().signTypedData(typed);

        put(proposal, ada.ballot("{\"2\":4}").put("revision", 1).put("signature", signature))
                .then()
                .body("code", equalTo("invalid-signature"));
        put(proposal, ballot.put("signature", signature)).then().statusCode(201);

        archives.close(proposal, ada.signedIn());
        assertChecked(proposal);
    }

    @Test
    void moreBallotsThanAPageAreAllInTheArchive() {
        List<WalletClient> holders =
                Stream.generate(() -> WalletClient.holding(token, 1)).limit(201).toList();
        Proposal proposal = open(SystemName.BASIC);
        JsonNode typed = typedData(proposal, ada.ballot("1"));
        for (WalletClient holder : holders) {
            typed.withObject("/message").put("voter", holder.address());
            ObjectNode ballot =
                    holder.ballot("1")
                            .put("revision", 1)
                            .put("signature", holder.key().signTypedData(typed));
            assertThat(put(proposal, ballot).statusCode()).isEqualTo(201);
        }

        archives.close(proposal, ada.signedIn());

        assertChecked(proposal);
    }

    @Test
    void aSecretBallotIsSignedByItsHash() {
        List<WalletClient> others =
                Stream.generate(() -> WalletClient.holding(token, 3)).limit(4).toList();
        Proposal proposal = SecretFixture.secret(space, SystemName.BASIC, token.rules());
        archives.open(proposal);
        ObjectNode first = signedSecret(ada, proposal);
        String encrypted = first.path("encrypted").asText();
        SecretFixture.put(ada.signedIn(), proposal, encrypted)
                .then()
                .body("code", equalTo("signature-required"));
        put(proposal, signedSecret(ada, proposal).put("encrypted", encrypted))
                .then()
                .body("code", equalTo("invalid-signature"));
        put(
                        proposal,
                        ada.sign(
                                proposal,
                                signedSecret(others.getFirst(), proposal)
                                        .put("voter", ada.address())))
                .then()
                .body("errors[0].rule", equalTo("own-credential"));

        Response receipt = put(proposal, first);

        receipt.then()
                .statusCode(201)
                .body(
                        "choice.encrypted",
                        equalTo(typedData(proposal, first).at("/message/choice").asText()));
        put(proposal, first).then().statusCode(200).body(equalTo(receipt.asString()));
        put(proposal, signedSecret(ada, proposal))
                .then()
                .statusCode(200)
                .body("revision", equalTo(2));
        put(proposal, first).then().statusCode(409).body("revision", equalTo(3));
        others.forEach(
                holder -> put(proposal, signedSecret(holder, proposal)).then().statusCode(201));
        secrets.end(proposal, ada.signedIn(), "OPENED");
        archives.close(proposal, ada.signedIn());
        assertChecked(proposal);
    }

    @Test
    void theCountWaitsForABallotOfTheLastSecondThatANodeChecks() {
        Proposal proposal = open(SystemName.BASIC);
        clock.stopAt(proposal.endsAt().plus(config.deadline()));
        try {
            closer.closeDue();

            assertThat(ledger.row(proposal.id()).state()).isEqualTo(BoxState.OPEN);
            ada.cast(proposal, "1").then().statusCode(409).body("state", equalTo("TALLYING"));
        } finally {
            clock.run();
        }
    }

    private Proposal open(SystemName system) {
        ObjectNode rules = (ObjectNode) StrictJson.parse(SampleVotes.rules(system)).orElseThrow();
        rules.remove("quorum");
        rules.set("token", StrictJson.parse(token.rule()).orElseThrow());
        Proposal proposal = Proposal.running(space.id()).under(system, rules.toString());
        archives.open(proposal);
        return proposal;
    }

    private static ObjectNode signedSecret(WalletClient holder, Proposal proposal) {
        String encrypted = SecretFixture.encrypt(holder.signedIn(), proposal, List.of(1, 0, 0));
        return holder.sign(
                proposal,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("voter", holder.address())
                        .put("encrypted", encrypted));
    }

    private static void assertChecked(Proposal proposal) {
        ArchiveFixture.Verdict verdict =
                ArchiveFixture.verify(null, ArchiveFixture.address(proposal));
        assertThat(verdict.output())
                .as("%s", proposal.rules().system())
                .contains("CHAIN NOT CHECKED")
                .doesNotContain("WRONG");
        assertThat(verdict.status()).isEqualTo(3);
    }
}
