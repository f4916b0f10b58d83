package com.rechain.dao.voting.secret.decryption;

import static com.rechain.dao.voting.counting.archive.ArchiveFixture.address;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertVerified;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.verify;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.cast;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.encrypt;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.put;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secret votes whose key the server holds, from the credential to the verified result. */
@QuarkusTest
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecretVoteIT {
    FakeUserService users;
    @Inject ArchiveFixture archives;
    @Inject SecretFixture secrets;
    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject Primary primary;
    @Inject MeterRegistry metrics;

    private FakeSpace space;
    private VoterClient ada;
    private VoterClient bob;

    @BeforeEach
    void twoMembers() {
        space = users.aSpace();
        ada = VoterClient.of(space.aMember(1_000));
        bob = VoterClient.of(space.aMember(40));
    }

    /**
     * Ada has 1,000 and half of 700, and changes her vote. Bob takes his 40 back from a delegate.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    BASIC         | {}                                                | 1       | 2       | 1350,40,0
                    OPTIMISTIC    | {}                                                | 3       | 2       | 0,40,1350
                    SINGLE_CHOICE | {}                                                | 2       | 1       | 40,1350,0
                    APPROVAL      | {"method":{"none":true,"seats":"2"}}              | [1,3]   | []      | 1350,0,1350
                    BUDGET        | {"method":{"budget":"5","costs":["2","3","4"]}}   | [1,2]   | [2,3]   | 1350,1390,40
                    SCORE         | {"method":{"most":"3"}}                           | {"1":3} | {"2":2} | 4050,80,0
                    """)
    void everySystemWithWeightsDelegationsAndAChangedVote(
            SystemName system,
            String rules,
            String ofAda,
            String ofBob,
            String scores,
            @TempDir Path folder)
            throws IOException {
        VoterClient emptied = VoterClient.of(space.aMember(0));
        space.delegate(space.aMember(700), ada.userId(), "SPACE", 5_000);
        space.delegate(bob.userId(), emptied.userId(), "SPACE", 10_000);
        Proposal proposal = secret(space, system, rules);
        archives.open(proposal);

        cast(ada, proposal, ofBob);
        Path receipt =
                Files.writeString(folder.resolve("receipt.json"), cast(ada, proposal, ofAda));
        cast(emptied, proposal, ofAda);
        cast(bob, proposal, ofBob);
        secrets.end(proposal, ada, "OPENED");

        ada.get("/result", proposal)
                .then()
                .body("result.scores.score", contains(scores.split(",")));
        ada.get("/tally", proposal)
                .then()
                .body("scores.score", contains(scores.split(",")))
                .body("ballots", equalTo(2));
        ArchiveFixture.Verdict verdict =
                verify(null, address(proposal), "--receipt", receipt.toString());
        assertVerified(verdict);
        assertThat(verdict.output())
                .contains(
                        "The server alone held the key", "The ballot of your receipt was counted");
        assertThat(hasKeys(proposal)).isFalse();
        ada.get("/ballots/export/vote-file", proposal)
                .then()
                .statusCode(409)
                .body("code", equalTo("secret-vote"));
        ada.get("/ballot/credential", proposal).then().statusCode(409);
    }

    @Test
    void forgedBallotsAreRefusedAndNothingIsStored() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        String honest = encrypt(ada, proposal, List.of(1, 0, 0));
        String alpha = Messages.parse(honest).at("/answers/0/choices/0/alpha").asText();

        assertInvalid(
                put(ada, proposal, encrypt(ada, proposal, List.of(2, 0, 0))),
                "proof",
                "a proof of the ballot is false");
        assertInvalid(
                put(ada, proposal, encrypt(ada, proposal, List.of(1, 1, 0))),
                "proof",
                "a proof of the ballot is false");
        assertInvalid(
                put(ada, proposal, honest.replace(alpha, "0".repeat(64))),
                "proof",
                "outside the group");
        assertInvalid(put(ada, proposal, "ä{"), "proof", "not JSON");
        assertInvalid(put(bob, proposal, honest), "own-credential", "your credential");
        assertInvalid(
                put(
                        bob,
                        proposal,
                        honest.replace(
                                EncryptedBallot.credentialOf(honest),
                                EncryptedBallot.credentialOf(
                                        encrypt(bob, proposal, List.of(1, 0, 0))))),
                "proof",
                "signed");
        put(VoterClient.of(UUID.randomUUID()), proposal, honest).then().statusCode(403);

        assertThat(ledger.revisions(proposal.id())).isZero();
    }

    /** This test comes last, because it uses up the checks that all such senders share. */
    @Test
    @Order(Integer.MAX_VALUE)
    void whoKeepsSendingFalseProofsMustWaitAndOthersNeedNot() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        String honest = encrypt(bob, proposal, List.of(1, 0, 0));

        Response refused =
                Stream.generate(() -> put(ada, proposal, "{"))
                        .limit(1_000)
                        .filter(response -> response.statusCode() != 422)
                        .findFirst()
                        .orElseThrow();

        refused.then().statusCode(429).header("Retry-After", notNullValue());
        put(bob, proposal, honest).then().statusCode(201);
    }

    @Test
    void theCheckersPauseOnlyForOpenBallotsThatAreStored() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        Proposal open = votes.open(Proposal.running(space.id()));
        Counter paused = metrics.counter("dao.secret.checkers.paused.seconds");
        // This takes the pause that an earlier test may have left.
        cast(bob, proposal, "1");
        cast(bob, proposal, "1");
        double before = paused.count();

        VoterClient.of(UUID.randomUUID()).cast(open, 1).then().statusCode(403);
        cast(bob, proposal, "1");
        cast(bob, proposal, "1");
        assertThat(paused.count()).isEqualTo(before);

        Votes.await(() -> {
            ada.cast(open, 1);
            ada.cast(open, 2);
            cast(bob, proposal, "1");
            return paused.count() > before;
        });
    }

    @Test
    void aChoiceInClearAReasonAndAPreviewAreRefused() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        Proposal open = votes.open(Proposal.running(space.id()));
        String honest = encrypt(ada, proposal, List.of(1, 0, 0));

        assertInvalid(ada.cast(proposal, 1), "secret-vote", "Send only an encrypted ballot");
        assertInvalid(
                ada.put(
                        proposal,
                        Messages.object()
                                .put("encrypted", honest)
                                .put("reason", "Yes!")
                                .toString()),
                "secret-vote",
                "no reason");
        assertInvalid(
                ada.with()
                        .body("{\"choice\":1}")
                        .post("/api/v1/proposals/{id}/ballot/preview", proposal.id()),
                "secret-vote",
                "no preview");
        assertInvalid(put(ada, open, honest), "open-vote", "not secret");
        ada.put(proposal, "{\"encrypted\":" + honest + "}").then().statusCode(400);
        ada.get("/ballot/credential", open).then().statusCode(409);
        ada.get("/secret", open).then().statusCode(404);
        VoterClient.of(UUID.randomUUID())
                .get("/ballot/credential", proposal)
                .then()
                .statusCode(403);
    }

    @Test
    void aRetryGetsTheSameReceiptAndAReplacedBallotDoesNotComeBack() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        String first = encrypt(ada, proposal, List.of(1, 0, 0));
        String late = encrypt(bob, proposal, List.of(1, 0, 0));
        String second = encrypt(ada, proposal, List.of(0, 1, 0));

        put(ada, proposal, first)
                .then()
                .statusCode(201)
                .body("choice.encrypted", equalTo(Sha256.hex(first)));
        String receipt = put(ada, proposal, second).asString();

        assertThat(put(ada, proposal, second).asString()).isEqualTo(receipt);
        assertInvalid(put(ada, proposal, first), "replaced-ballot", "replaced");
        secrets.end(proposal, ada, "OPENED");
        put(bob, proposal, late).then().statusCode(409);
        ada.get("/result", proposal).then().body("result.scores.score", contains("0", "1000", "0"));
    }

    @Test
    void turnoutAndWhoHasVotedAreVisibleAndACanceledVoteIsNeverDecrypted() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        cast(ada, proposal, "1");

        bob.get("/secret", proposal)
                .then()
                .body("step", equalTo("VOTING"))
                .body("ballots", equalTo(1))
                .body("voters", equalTo(2))
                .body("trustees", hasSize(0));
        Votes.await(
                () -> bob.get("/ballots", proposal).asString().contains(ada.userId().toString()));
        bob.get("/tally", proposal).then().statusCode(423);
        bob.get("/ballots/export/encrypted-archive", proposal).then().statusCode(409);

        votes.cancel(proposal);
        Votes.await(() -> {
            secrets.wake(proposal);
            return !hasKeys(proposal);
        });
        bob.get("/tally", proposal)
                .then()
                .statusCode(423)
                .body("detail", containsString("never decrypted"));
    }

    @Test
    void anInviteeVotesWithTheCredentialOfTheInvitation() {
        VoterClient invitee = VoterClient.of(UUID.randomUUID());
        UUID invitation = space.invitations().invite(7);
        Proposal proposal = secret(space, SystemName.BASIC, "{\"inviteesEligible\":true}");
        archives.open(proposal);
        space.invitations().accept(invitation, invitee.userId());

        cast(invitee, proposal, "2");
        secrets.end(proposal, ada, "OPENED");

        ada.get("/result", proposal).then().body("result.scores.score", contains("0", "7", "0"));
        assertVerified(verify(null, address(proposal)));
    }

    @Test
    void aLateQuorumExtendsTheVote() {
        Proposal proposal =
                votes.open(
                        secret(
                                space,
                                SystemName.BASIC,
                                "{\"quorum\":{\"base\":\"TURNOUT\",\"comparison\":\"GE\",\"amount\":\"2\"},\"ending\":{\"extensionSeconds\":\"3600\"}}"));

        cast(ada, proposal, "1");
        assertThat(ledger.row(proposal.id()).endsAt()).isEqualTo(proposal.endsAt());
        cast(bob, proposal, "2");

        assertThat(ledger.row(proposal.id()).endsAt()).isAfter(proposal.endsAt());
    }

    @Test
    void weightsThatCannotBeDecryptedCancelTheVoteBeforeItOpens() {
        space.aMember(SecretLimits.WEIGHT.longValueExact());
        Proposal proposal = secret(space, SystemName.BASIC, "{}");

        votes.publish(proposal);

        Votes.await(() -> ledger.row(proposal.id()).state() == BoxState.CANCELED);
        assertThat(hasKeys(proposal)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"leastBallots":"3"}                                          | FEW_BALLOTS
                    {"quorum":{"base":"CAST","comparison":"GE","amount":"1040"}}  | QUORUM
                    """)
    void tooFewBallotsAreNeverDecrypted(String rules, String why) {
        Proposal proposal = secret(space, SystemName.BASIC, rules);
        archives.open(proposal);
        cast(ada, proposal, "1");

        secrets.end(proposal, ada, "OPENED");

        ada.get("/result?explain=true", proposal)
                .then()
                .body("outcome", equalTo("NO_QUORUM"))
                .body("result.sealed", equalTo(why))
                .body("result.scores.score", contains("0", "0", "0"))
                .body("steps.code", allOf(hasItem("SEALED"), not(hasItem("SCORE"))));
        assertThat(hasKeys(proposal)).isFalse();
        assertThat(
                        primary.<Map<Integer, String>>call(connection ->
                                SecretElectionRows.decryptions(connection, proposal.id())))
                .isEmpty();
        assertVerified(verify(null, address(proposal)));
    }

    @Test
    void aVoteWhoseKeysARestoreHasDeletedIsCanceled() {
        Proposal proposal = votes.open(secret(space, SystemName.BASIC, "{}"));
        cast(ada, proposal, "1");
        ledger.tamper(
                "UPDATE secret_election SET sealed_keys = NULL WHERE proposal_id = ?",
                proposal.id());

        secrets.end(proposal, ada, "CANCELED");

        ada.get("/result", proposal).then().statusCode(404).body("code", equalTo("no-result"));
    }

    private boolean hasKeys(Proposal proposal) {
        return primary.call(connection -> SecretElectionRows.sealedKeys(connection, proposal.id()))
                .isPresent();
    }

    private static void assertInvalid(Response response, String rule, String message) {
        response.then()
                .statusCode(422)
                .body("errors[0].rule", equalTo(rule))
                .body("errors[0].message", containsString(message));
    }
}
