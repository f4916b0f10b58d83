package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.secret.archive.PublicData;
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
     * What an archive is, besides its discrepancies.
     *
     * @param isLogged whether the log has the vote from its beginning
     * @param secret the checked public data of a secret vote
     */
    record Checked(boolean isLogged, boolean hasResult, Optional<PublicData> secret) {}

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
        CheckpointCheck head = checkpoint(archive);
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
            new LogSearch(platform, findings).run(vote.id(), head.checkpoint(), entries);
        } else {
            findings.note(
                    "The public log was not searched for entries that the archive leaves out: --log does that.");
        }
        return new Checked(
                records.isLogged(),
                vote.hasResult(),
                Optional.ofNullable(secret).flatMap(SecretCheck::data));
    }

    private CheckpointCheck checkpoint(Archive archive) {
        findings.progress("Checking the checkpoint");
        CheckpointCheck head = new CheckpointCheck(archive, findings);
        head.signatures(options.keys(), options.witnesses());
        SignedNote earlier = options.earlier();
        if (earlier != null) {
            head.continues(earlier);
        }
        return head;
    }
}
