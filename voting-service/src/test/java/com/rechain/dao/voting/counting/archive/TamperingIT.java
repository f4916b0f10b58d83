package com.rechain.dao.voting.counting.archive;

import static com.rechain.dao.voting.counting.archive.ArchiveFixture.address;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertFails;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertVerified;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.verify;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.folder.DaoRoot;
import com.rechain.dao.voting.log.LogSigner;
import com.rechain.dao.voting.log.store.LogQueueRows;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.PublicLog;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verifier finds what an operator changes in the database. */
@QuarkusTest
class TamperingIT {
    FakeUserService users;

    @Inject ArchiveFixture archives;
    @Inject Ledger ledger;
    @Inject Primary primary;
    @Inject LogSigner signer;
    @Inject ReplicaReads replica;
    @Inject PrimaryTime time;

    private Path folder;
    private Proposal proposal;
    private ObjectNode wording;
    private VoterClient ada;
    private VoterClient bob;
    private UUID absent;

    /** Ada has 1,250 and changes her vote. Bob has 5, and 20 more from a delegation. */
    @BeforeEach
    void twoHaveVoted(@TempDir Path temporary) {
        folder = temporary;
        FakeSpace space = users.aSpace();
        ada = VoterClient.of(space.aMember(1_250));
        bob = VoterClient.of(space.aMember(5));
        absent = space.aMember(7);
        space.delegate(space.aMember(20), bob.userId(), "SPACE", 10_000);
        proposal = Proposal.running(space.id());
        wording = archives.open(proposal);
        ada.cast(proposal, 3).then().statusCode(201);
        ada.cast(proposal, 1).then().statusCode(200);
        bob.cast(proposal, 2).then().statusCode(201);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    dropped ballot | DELETE FROM ballot WHERE $BOB | a ballot was dropped
                    added ballot | INSERT INTO ballot SELECT proposal_id, $ABSENT, 1, choice, 7, NULL, ballot_hash, cast_at, NULL FROM ballot WHERE $BOB | has no receipt
                    earlier ballot put back | UPDATE ballot SET revision = 1, choice = '3' WHERE $ADA | put back to an earlier one
                    replayed receipt | UPDATE ballot_revision SET voter_id = $ABSENT WHERE $BOB; UPDATE ballot SET voter_id = $ABSENT WHERE $BOB | it was replayed
                    changed weight | UPDATE ballot SET weight = 5 WHERE $ADA | has the weight 5; the electorate gives it 1250
                    changed choice | UPDATE ballot SET choice = '1' WHERE $BOB | is not the one on the receipt
                    changed receipt | UPDATE ballot_revision SET receipt = REPLACE(receipt, '"choice":2', '"choice":1') WHERE $BOB | is not in the log
                    changed reason | UPDATE ballot_revision SET reason = 'Bribed' WHERE $BOB | The reason of
                    changed electorate | UPDATE electorate_entry SET own_weight = 5 WHERE $ADA | The electorate is not the one that was frozen
                    changed delegation | UPDATE electorate_flow SET owner_id = $ABSENT WHERE $VOTE | are not those that were frozen
                    changed record | UPDATE log_record SET document = REPLACE(document, 'A title', 'Another') WHERE $VOTE | A record PUBLISHED is not in the log
                    changed result | UPDATE result SET document = REPLACE(document, 'SUCCEEDED', 'DEFEATED') WHERE $VOTE | The result does not follow
                    changed outcome | UPDATE result SET outcome = 'DEFEATED' WHERE $VOTE | The platform shows DEFEATED
                    """)
    void afterTheResult(String what, String statements, String discrepancy) throws IOException {
        archives.close(proposal, ada);

        tamper(statements);

        assertFails(verify(null, address(proposal)), discrepancy);
        record(what);
    }

    @Test
    void aBallotThatIsDroppedWithItsCounterBeforeTheResult() throws IOException {
        Path receipt =
                Files.writeString(
                        folder.resolve("receipt.json"), bob.get("/ballot", proposal).asString());
        tamper(
                "DELETE FROM ballot WHERE $BOB; DELETE FROM ballot_revision WHERE $BOB; DELETE FROM tally_counter WHERE $VOTE AND choice = '2'");
        archives.close(proposal, ada);

        ArchiveFixture.Verdict verdict =
                verify(null, address(proposal), "--receipt", receipt.toString());

        assertFails(verdict, "a ballot was dropped");
        assertFails(verdict, "The ballot of your receipt was not counted");
        record("dropped before the result");
    }

    @Test
    void aWeightThatIsCutWithItsCounterBeforeTheResult() throws IOException {
        tamper(
                "UPDATE ballot SET weight = 5 WHERE $ADA; UPDATE tally_counter SET weight = 5 WHERE $VOTE AND choice = '1'");
        archives.close(proposal, ada);

        assertFails(
                verify(null, address(proposal)),
                "The platform shows DEFEATED, and the recount gives SUCCEEDED");
        record("cut before the result");
    }

    @Test
    void anEditedProposal() throws IOException {
        archives.close(proposal, ada);
        assertVerified(verify(null, address(proposal)));
        record("untouched");

        wording.put("title", "Another title").put("body", "Plant four trees.");
        wording.putArray("choices").add("Against").add("For").add("Abstain");
        wording.set("rules", proposal.onceOnly().rules().toJson());

        assertThat(verify(null, address(proposal)).output())
                .contains(
                        "The title is not",
                        "The text, or a file in it, is not",
                        "The options, or their order, are not",
                        "The hash of the rules is not",
                        "FAILED");
        record("edited proposal");
    }

    @Test
    void entriesInAnotherOrder() throws IOException {
        archives.close(proposal, ada);
        List<Long> positions =
                Sql.of(
                                "SELECT position FROM log_entry WHERE lane = 0 AND proposal_id = ? ORDER BY position")
                        .with(proposal.id())
                        .list(primary, row -> row.getLong(1));
        String move =
                "UPDATE log_entry SET position = %d WHERE lane = 0 AND $VOTE AND position = %d";
        String swap =
                String.join(
                        "; ",
                        move.formatted(-1, positions.get(2)),
                        move.formatted(positions.get(2), positions.get(3)),
                        move.formatted(positions.get(3), -1));

        tamper(swap);
        try {
            assertFails(
                    verify(null, address(proposal)), "are not those that the checkpoint covers");
            record("another order");
        } finally {
            tamper(swap);
        }
    }

    @Test
    void anEntryThatTheArchiveLeavesOut() throws IOException {
        archives.close(proposal, ada);
        Path archive =
                Files.write(
                        folder.resolve("archive.zip"),
                        ada.get("/ballots/export/archive", proposal).asByteArray());
        LogEntry secondResult = new LogEntry(proposal.id(), Sha256.hex("another result"));
        primary.call(connection -> {
            LogQueueRows.add(connection, List.of(secondResult));
            return secondResult;
        });
        PublicLog.proof(secondResult);

        assertFails(
                verify(null, archive.toString(), "--log", address(proposal)),
                "the archive leaves it out");
    }

    @Test
    void aForkedOrStaleCheckpoint() throws IOException {
        archives.close(proposal, ada);
        Checkpoint now = PublicLog.checkpoint();

        assertFails(
                verifyAfter(new Checkpoint(now.origin(), now.size() - 1, now.root())),
                "The log has forked");
        assertFails(
                verifyAfter(new Checkpoint(now.origin(), now.size() + 1_000_000, now.root())),
                "is stale");
    }

    @Test
    void forgedSignatures() throws IOException {
        archives.close(proposal, ada);
        String ballot = ada.get("/ballot", proposal).asString();
        String signature = ada.get("/ballot", proposal).path("receiptSignature");
        Path forged =
                Files.writeString(
                        folder.resolve("receipt.json"),
                        ballot.replace(signature, signer.signReceipt("{}")));
        String other = NoteKey.of(PublicLog.checkpoint().origin(), new byte[32]).toString();

        assertFails(
                verify(null, address(proposal), "--receipt", forged.toString()),
                "The signature of your receipt is not valid");
        assertFails(
                verify(null, address(proposal), "--key", other),
                "The checkpoint has no valid signature");
        assertFails(verify(null, address(proposal), "--witness", other), "has not cosigned");
    }

    private ArchiveFixture.Verdict verifyAfter(Checkpoint earlier) throws IOException {
        Path file =
                Files.writeString(folder.resolve("checkpoint"), signer.sign(earlier).toString());
        return verify(null, address(proposal), "--checkpoint", file.toString());
    }

    /** The verifier of the web app is tested with the same archives. */
    private void record(String what) throws IOException {
        if (Boolean.getBoolean("dao.contracts.update")) {
            Path archives = Files.createDirectories(DaoRoot.path().resolve("contracts/archives"));
            Files.write(
                    archives.resolve(what.replace(' ', '-') + ".zip"),
                    ada.get("/ballots/export/archive", proposal).asByteArray());
        }
    }

    /** Runs statements, and waits until the replica has them too. */
    private void tamper(String statements) {
        for (String sql : statements.split("; ", -1)) {
            ledger.tamper(
                    sql.replace("$ADA", "$VOTE AND voter_id = " + literal(ada.userId()))
                            .replace("$BOB", "$VOTE AND voter_id = " + literal(bob.userId()))
                            .replace("$ABSENT", literal(absent))
                            .replace("$VOTE", "proposal_id = ?"),
                    proposal.id());
        }
        if (statements.contains("log_entry")) {
            long committed = time.latest();
            Votes.await(() -> replica.read(0, _ -> 0).version() > committed);
        }
    }

    private static String literal(UUID id) {
        return "UNHEX('" + id.toString().replace("-", "") + "')";
    }
}
