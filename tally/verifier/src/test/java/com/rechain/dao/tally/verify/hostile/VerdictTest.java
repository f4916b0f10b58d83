package com.rechain.dao.tally.verify.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.record.RecordedBallot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict on an honest archive says what ties it to the platform, however its files come. */
class VerdictTest {
    private final OperatedVote vote = ForgedArchives.withInvitee();
    private final String fingerprint = vote.log.key().fingerprint().toString();

    @AutoClose private final StandIn platform = new StandIn();
    @TempDir private Path folder;

    @Test
    void withoutAnAnchorItIsUnconfirmed() throws Exception {
        assertVerdict(0, "UNCONFIRMED: ", archive());
        assertVerdict(4, "UNCONFIRMED: ", archive(), "--strict");
        assertThat(StandIn.verify(archive()).output())
                .doesNotContain("VERIFIED", "invited address")
                .contains(
                        "--log",
                        "--key",
                        "1 invited people were admitted after the start, with the weight 1 of 9");
    }

    @Test
    void itCountsThoseWhoWereAdmittedByACorrectedAddress() throws Exception {
        OperatedVote corrected = new OperatedVote(new SignedLog(), ForgedArchives.WITH_INVITEES);
        corrected.isReaddressed = true;
        ForgedArchives.voted(corrected).admit(OperatedVote.INVITEE, ForgedArchives.NEWCOMER);
        Path archive = zip(corrected.certify().files());

        assertVerdict(0, "For 1 of them, an admin changed the invited address", archive);
    }

    @Test
    void aKeyAFingerprintOrTheLogIsAnAnchor() throws Exception {
        assertVerdict(
                0,
                "VERIFIED: the platform has signed",
                archive(),
                "--strict",
                "--key",
                vote.log.key());
        assertVerdict(
                0,
                "VERIFIED: the platform has signed",
                archive(),
                "--strict",
                "--key",
                fingerprint.toUpperCase(Locale.ROOT).replace('-', ' '));
        assertVerdict(
                0,
                "VERIFIED: the result follows",
                archive(),
                "--strict",
                "--log",
                platform.serve(vote.log.answers()));
    }

    @Test
    void aWitnessAloneIsNoAnchor() throws Exception {
        SignedLog witness = new SignedLog();
        Map<String, String> files = vote.files();
        files.merge("checkpoint.txt", witness.cosignature(vote.log.checkpoint()), String::concat);

        assertVerdict(0, "UNCONFIRMED: ", zip(files), "--witness", witness.key());
        assertVerdict(
                0, "VERIFIED: ", zip(files), "--witness", witness.key(), "--key", fingerprint);
    }

    @Test
    void theLogMustBeSignedByAPublishedKeyAndWithoutKeysHasLimits() throws Exception {
        Map<String, byte[]> answers = vote.log.answers();
        answers.put("/log/checkpoint", new SignedLog().answers().get("/log/checkpoint"));
        Map<String, byte[]> copy = vote.log.answers();
        copy.remove("/log/keys");

        assertVerdict(
                1, "The public log is not signed", archive(), "--log", platform.serve(answers));
        assertVerdict(0, "VERIFIED WITH LIMITS: ", archive(), "--log", platform.serve(copy));
    }

    @Test
    void aRestoreIsNamedAndKeepsTheKey() throws Exception {
        Path kept = archive();
        String key = vote.log.key().toString();
        vote.log.origin = "vote.example.org/log/00000002";

        assertVerdict(0, "VERIFIED: ", archive(), "--key", key);
        assertVerdict(0, "as after a restore", kept, "--log", platform.serve(vote.log.answers()));
    }

    @Test
    void aReceiptNamesItsAccount() throws Exception {
        assertVerdict(
                0,
                "of the account " + OperatedVote.ADA,
                archive(),
                "--receipt",
                receipt(fingerprint));
    }

    @Test
    void aReceiptIsAnAnchorIfItNamesTheKey() throws Exception {
        assertVerdict(0, "VERIFIED: ", archive(), "--receipt", receipt(fingerprint));
        assertVerdict(
                0,
                "UNCONFIRMED: ",
                archive(),
                "--receipt",
                receipt(new SignedLog().key().fingerprint().toString()));
    }

    @Test
    void aReceiptThatNamesAKeyIsOfALoggedVote() throws Exception {
        vote.hide("kind").shown.clear();

        assertVerdict(
                1,
                "The ballot of your receipt is not in the log",
                archive(),
                "--receipt",
                receipt(fingerprint));
    }

    @Test
    void aCheckpointOfAnotherKeyFromBeforeTheVoteIsNoAnchor() throws Exception {
        SignedLog real = new SignedLog();
        Map<String, String> files = vote.files();
        files.merge("keys.txt", real.key() + "\n", String::concat);
        files.put("consistency.txt", vote.log.consistency(3));

        assertVerdict(
                0,
                "UNCONFIRMED: ",
                zip(files),
                "--checkpoint",
                save("checkpoint", real.checkpoint()));
        assertVerdict(
                0,
                "VERIFIED: ",
                zip(files),
                "--checkpoint",
                save("checkpoint", vote.log.fork().checkpoint()));
    }

    @Test
    void aCheckpointThatIsNewerThanTheArchiveIsNoFailure() throws Exception {
        Path archive = archive();
        vote.log.entries.add(LogEntry.FORMAT_2);
        Path newer = save("checkpoint", vote.log.checkpoint());

        assertVerdict(
                2, "Your checkpoint is newer than the archive", archive, "--checkpoint", newer);
        assertVerdict(
                0,
                "VERIFIED: ",
                archive,
                "--checkpoint",
                newer,
                "--log",
                platform.serve(vote.log.answers()));
        vote.log.entries.set(vote.log.entries.size() - 1, vote.log.entries.getFirst());
        assertVerdict(
                1,
                "not those of your checkpoint",
                archive,
                "--checkpoint",
                newer,
                "--log",
                platform.serve(vote.log.answers()));
    }

    @Test
    void theFirstFormatSaysWhatItCannotProve() throws Exception {
        OperatedVote old = ForgedArchives.ofFormat1(vote.log.fork());

        assertVerdict(
                0,
                "cannot prove that 1 entries without content are replaced ballots",
                zip(old.files()),
                "--key",
                fingerprint);
        assertVerdict(
                4, "VERIFIED WITH LIMITS: ", zip(old.files()), "--key", fingerprint, "--strict");
    }

    @Test
    void aVoteThatIsOlderThanTheLogIsNotLogged() throws Exception {
        OperatedVote old = new OperatedVote(new SignedLog(), "{}");
        old.isFormat1 = true;
        old.open()
                .cast(OperatedVote.ADA, "2")
                .cast(OperatedVote.BOB, "2")
                .hide("kind")
                .shown
                .clear();
        old.log.entries.subList(3, 7).clear();
        old.cast(OperatedVote.ADA, "1").certify();

        assertVerdict(
                3, "NOT LOGGED: ", zip(old.files()), "--log", platform.serve(old.log.answers()));
        old.hide("kind").shown.clear();
        assertVerdict(3, "Anyone could have made this file", zip(old.files()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Archiv März/", "archive\\", "a/b/"})
    void anArchiveThatWasPackedAgainIsRead(String prefix) throws Exception {
        Map<String, String> files =
                new TreeMap<>(
                        Map.of(
                                "__MACOSX/archive/._vote.json",
                                "\0",
                                prefix + ".DS_Store",
                                "\0",
                                prefix + "minutes.pdf",
                                "Accepted"));
        vote.files().forEach((name, text) -> files.put(prefix + name, text));

        assertVerdict(0, "VERIFIED: ", zip(files), "--key", fingerprint);
        assertThat(StandIn.verify(zip(files)).output())
                .contains("minutes.pdf is no part of an archive")
                .doesNotContain("DS_Store");
    }

    @Test
    void anUnpackedArchiveIsRead() throws Exception {
        for (Map.Entry<String, String> file : vote.files().entrySet()) {
            save(file.getKey(), file.getValue());
        }

        assertVerdict(0, "VERIFIED: ", folder, "--key", fingerprint);
    }

    @ParameterizedTest
    @CsvSource({"vote.json, larger than 32 MB", "ballots.jsonl, longer than 4 MB"})
    void aHugeFileIsRefusedWithoutAVerdict(String name, String cause) throws Exception {
        Map<String, String> files = vote.files();
        files.merge(name, " ".repeat(33 << 20), String::concat);

        assertVerdict(2, cause, zip(files));
    }

    private static void assertVerdict(int status, String words, Object... arguments)
            throws InterruptedException {
        StandIn.Ran ran = StandIn.verify(arguments);
        assertThat(ran.output()).contains(words);
        assertThat(ran.status()).as(ran.output()).isEqualTo(status);
    }

    private Path receipt(String key) throws IOException {
        RecordedBallot ballot = vote.ballots.get(OperatedVote.ADA);
        return save(
                "receipt.json",
                "{\"keyFingerprint\":\""
                        + key
                        + "\",\"receipt\":"
                        + ballot.receipt(ballot.hash())
                        + "}");
    }

    private Path archive() throws IOException {
        return zip(vote.files());
    }

    private Path zip(Map<String, String> files) throws IOException {
        return Files.write(Files.createTempFile(folder, "archive", ".zip"), HostileCase.zip(files));
    }

    private Path save(String name, Object text) throws IOException {
        return Files.writeString(folder.resolve(name), text.toString());
    }
}
