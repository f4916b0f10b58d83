package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.secret.trustee.SpaceTrustees;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.BallotsCheck;
import com.rechain.dao.tally.verify.check.CheckpointCheck;
import com.rechain.dao.tally.verify.check.ElectorateCheck;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.OwnReceipt;
import com.rechain.dao.tally.verify.check.RecordCheck;
import com.rechain.dao.tally.verify.check.SecretCheck;
import com.rechain.dao.tally.verify.check.ShownVote;
import com.rechain.dao.tally.verify.check.VoteEntries;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Runs all checks on one archive. */
final class Verification {
    private final VerifyOptions options;
    private final Findings findings;

    Verification(VerifyOptions options, Findings findings) {
        this.options = options;
        this.findings = findings;
    }

    /**
     * The facts about an archive, besides its discrepancies.
     *
     * @param isLogged whether the log has the vote from its beginning
     * @param isAnchored whether anything from outside the archive ties it to the platform
     * @param isSearched whether the whole log was searched
     * @param sealed present for a secret vote that waits for its trustees
     */
    record Checked(
            boolean isLogged,
            boolean hasResult,
            boolean isAnchored,
            boolean isSearched,
            Optional<Sealed> sealed) {}

    /**
     * The checked totals of a secret vote that are still encrypted.
     *
     * @param mayBeOpened false if the rules decide the vote without decrypting it
     * @param logKey the key that has signed the log
     */
    record Sealed(
            ShownVote vote,
            PublicData data,
            Optional<SpaceTrustees> group,
            boolean mayBeOpened,
            Fingerprint logKey,
            boolean reliesOnFormat1) {}

    /**
     * @param asked the proposal that the archive was downloaded for
     * @param platform where the whole log is searched
     */
    Checked run(Archive archive, @Nullable UUID asked, @Nullable PlatformClient platform)
            throws CannotVerifyException, InterruptedException {
        ShownVote vote = ShownVote.read(archive);
        findings.note("%s (%s)", vote.title(), vote.id());
        findings.require(
                asked == null || asked.equals(vote.id()),
                "The platform has sent the archive of another vote.");
        findings.progress("Checking the checkpoint");
        CheckpointCheck head = new CheckpointCheck(archive, findings);
        Anchors anchors = new Anchors(options, head, findings);
        anchors.checkSignatures();
        Optional<Checkpoint> own = anchors.checkOwnCheckpoint(asked != null, platform != null);
        findings.progress("Checking the entries and records of the vote");
        VoteEntries entries = VoteEntries.check(archive, vote.id(), head.checkpoint(), findings);
        RecordCheck records = RecordCheck.run(archive, vote, entries, findings);
        findings.progress("Checking the electorate");
        ElectorateCheck electorate = ElectorateCheck.run(archive, vote, records, findings);
        findings.progress("Checking and counting the ballots");
        SecretCheck secret =
                vote.frame().rules().isSecret()
                        ? SecretCheck.run(archive, vote, records, findings)
                        : null;
        BallotsCheck ballots =
                new BallotsCheck(vote, entries, records, electorate, secret, findings);
        ballots.run(archive, options.receipts().stream().map(OwnReceipt::hash).toList());
        ballots.recount();
        options.receipts()
                .forEach(receipt ->
                        receipt.check(vote, head.keys(), records, entries, ballots, findings));
        if (platform != null) {
            findings.progress("Searching the public log");
            new LogSearch(platform, findings)
                    .run(vote.id(), head, own, entries, records.reliesOnFormat1());
        }
        Optional<SpaceTrustees> group = Optional.ofNullable(secret).flatMap(SecretCheck::group);
        return new Checked(
                records.isLogged(),
                vote.hasResult(),
                anchors.hold(entries) || platform != null,
                platform != null,
                Optional.ofNullable(secret)
                        .filter(_ -> !vote.hasResult())
                        .flatMap(SecretCheck::data)
                        .flatMap(data ->
                                head.signer()
                                        .map(key ->
                                                new Sealed(
                                                        vote,
                                                        data,
                                                        group,
                                                        !ballots.staysSealed(),
                                                        key,
                                                        records.reliesOnFormat1()))));
    }
}
