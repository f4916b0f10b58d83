package com.rechain.dao.voting.secret.decryption;

import static com.rechain.dao.voting.counting.archive.ArchiveFixture.address;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertFails;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertVerified;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.verify;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.cast;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.encrypt;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.put;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.secret;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.folder.DaoRoot;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.casting.writer.queue.BallotWriter;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verifier finds what an operator changes in a secret vote. */
@QuarkusTest
class SecretTamperingIT {
    FakeUserService users;
    @Inject ArchiveFixture archives;
    @Inject SecretFixture secrets;
    @Inject Ledger ledger;
    @Inject BallotWriter writer;
    @Inject Primary primary;
    @Inject ReplicaReads replica;
    @Inject PrimaryTime time;

    private FakeSpace space;
    private Proposal proposal;
    private VoterClient ada;
    private VoterClient bob;

    @BeforeEach
    void anElection() {
        space = users.aSpace();
        ada = VoterClient.of(space.aMember(1_250));
        bob = VoterClient.of(space.aMember(5));
        proposal =
                secret(space, SystemName.APPROVAL, "{\"method\":{\"none\":true,\"seats\":\"2\"}}");
    }

    @Test
    void anUntouchedElectionWithTrustees(@TempDir Path folder) throws IOException {
        List<SecretFixture.Keeper> keepers = SecretFixture.ceremony(space);
        archives.open(proposal);
        cast(ada, proposal, "[2]");
        cast(ada, proposal, "[1,3]");
        cast(bob, proposal, "[]");
        secrets.end(proposal, ada, "AWAITING_TRUSTEES");
        record("still-encrypted", "/ballots/export/encrypted-archive");

        SecretFixture.open(keepers.get(1), proposal, folder);
        SecretFixture.open(keepers.get(2), proposal, folder);
        secrets.awaitStep(proposal, ada, "OPENED");

        assertVerified(verify(null, address(proposal)));
        record("untouched", SecretFixture.ARCHIVE);
    }

    /** The server skips its own checks, so the ballot has a receipt and is in the log. */
    @ParameterizedTest
    @CsvSource({
        "two-votes,a proof of the ballot is false",
        "copied-ballot,a ballot was copied",
        "other-credential,signed with another voter's credential",
        "outside-the-group,outside the group"
    })
    void aForgedBallotThatTheServerLetsIn(String what, String discrepancy) throws IOException {
        archives.open(proposal);
        String ofAda = encrypt(ada, proposal, List.of(0, 1, 0, 0));
        if (what.equals("copied-ballot")) {
            put(ada, proposal, ofAda).then().statusCode(201);
        }
        String alpha = Messages.parse(ofAda).at("/answers/0/choices/0/alpha").asText();
        String forged =
                switch (what) {
                    case "two-votes" -> encrypt(bob, proposal, List.of(0, 1, 1, 1));
                    case "outside-the-group" -> ofAda.replace(alpha, "0".repeat(64));
                    default -> ofAda;
                };
        boolean isDecryptable = !what.equals("outside-the-group");
        letIn(isDecryptable ? forged : ofAda);
        secrets.end(proposal, ada, "OPENED");
        if (!isDecryptable) {
            tamper("UPDATE secret_ballot SET ballot = '" + forged + "' WHERE proposal_id = ?");
        }

        assertFails(verify(null, address(proposal)), discrepancy);
        record(what, SecretFixture.ARCHIVE);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    changed-total    | UPDATE secret_election SET totals = '0,0,1250,5' WHERE proposal_id = ? | a total is not the one that the trustees have decrypted
                    wrong-decryption | UPDATE secret_decryption SET decryption = REGEXP_REPLACE(decryption, '"response":"[0-9]+"', '"response":"1"') WHERE proposal_id = ? | a partial decryption is not that of its trustee
                    changed-weight   | UPDATE ballot SET weight = 7 WHERE proposal_id = ? AND weight = 5 | the encrypted totals are not the sum of the ballots
                    """)
    void afterTheResult(String what, String statement, String discrepancy) throws IOException {
        archives.open(proposal);
        cast(ada, proposal, "[1]");
        cast(bob, proposal, "[3]");
        secrets.end(proposal, ada, "OPENED");

        tamper(statement);

        assertFails(verify(null, address(proposal)), discrepancy);
        record(what, SecretFixture.ARCHIVE);
    }

    private void letIn(String forged) {
        SubmittedBallot ballot =
                SubmittedBallot.secret(
                        ledger.box(proposal.id()),
                        bob.userId(),
                        forged,
                        Instant.now().truncatedTo(ChronoUnit.MICROS),
                        null,
                        null);
        assertThat(writer.cast(ballot).toCompletableFuture().join().outcome())
                .isInstanceOf(CastOutcome.Accepted.class);
    }

    private void tamper(String statement) {
        ledger.tamper(statement, proposal.id());
        long committed = time.latest();
        Votes.await(() -> replica.read(0, _ -> 0).version() > committed);
    }

    /** The verifier of the web app is tested with the same archives. */
    private void record(String what, String path) throws IOException {
        if (Boolean.getBoolean("dao.contracts.update")) {
            Files.write(
                    DaoRoot.path().resolve("contracts/archives/secret-" + what + ".zip"),
                    SecretFixture.archive(ada, proposal, path));
        }
    }
}
