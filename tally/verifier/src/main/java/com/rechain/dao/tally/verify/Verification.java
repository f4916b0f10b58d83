package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.secret.trustee.SpaceTrustees;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.BallotsCheck;
import com.rechain.dao.tally.verify.check.CheckpointCheck;
import com.rechain.dao.tally.verify.check.ElectorateCheck;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.OwnReceipt;
import com.rechain.dao.tally.verify.check.RecordCheck;
import com.rechain.dao.tally.verify.check.SecretCheck;
import com.rechain.dao.tally.verify.check.ShownVote;
import com.rechain.dao.tally.verify.check.VoteEntries;
import com.rechain.dao.tally.verify.meeting.MeetingCheck;
import com.rechain.dao.tally.verify.meeting.MeetingVote;
import com.rechain.dao.tally.verify.meeting.OfficerShares;
import com.rechain.dao.tally.verify.statement.Statement;
import com.rechain.dao.tally.verify.statement.Statements;
import com.rechain.dao.tally.verify.token.TokenVote;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs all checks on the archive of one vote or one meeting. */
final class Verification {
    private final VerifyOptions options;
    private final Findings findings;
    private Statements statements = new Statements(false);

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
     * @param needsNode whether it is a vote of token holders whose chain was not checked
     * @param sealed present for a secret vote that waits for its trustees
     */
    record ArchiveFacts(
            boolean isLogged,
            boolean hasResult,
            boolean isAnchored,
            boolean isSearched,
            boolean needsNode,
            Optional<EncryptedTotals> sealed,
            Statements statements) {}

    /**
     * The checked totals of a secret vote that are still encrypted.
     *
     * @param mayBeOpened false if the rules decide the vote without decrypting it
     * @param logKey the key that has signed the log
     */
    record EncryptedTotals(
            ShownVote vote,
            PublicData data,
            Optional<SpaceTrustees> group,
            boolean mayBeOpened,
            Fingerprint logKey,
            boolean reliesOnFormat1) {}

    private record RecountedVote(
            RecordCheck records,
            @Nullable SecretCheck secret,
            boolean staysSealed,
            Optional<MeetingVote> ofMeeting,
            Optional<TokenVote> ofToken) {}

    /**
     * @param requestedId the proposal or meeting that the archive was downloaded for; null for a
     *     file
     * @param platform the server whose whole log is searched; null to skip the search
     */
    ArchiveFacts run(Archive archive, @Nullable UUID requestedId, @Nullable PlatformClient platform)
            throws CannotVerifyException, InterruptedException {
        findings.require(
                requestedId == null
                        || PlatformClient.isOfMeeting(options.source()) == archive.isOfMeeting(),
                "The platform has sent the archive of a %s instead.",
                archive.isOfMeeting() ? "meeting" : "single vote");
        if (archive.isOfMeeting()) {
            return runMeeting(archive, requestedId, platform);
        }
        ShownVote vote = ShownVote.read(archive);
        findings.note("%s (%s)", vote.title(), vote.id());
        findings.require(
                requestedId == null || requestedId.equals(vote.id()),
                "The platform has sent the archive of another vote.");
        findings.progress("Checking the checkpoint");
        CheckpointCheck checkpointCheck = new CheckpointCheck(archive, findings);
        TrustAnchors anchors = new TrustAnchors(options, checkpointCheck, findings);
        anchors.checkSignatures();
        Optional<Checkpoint> own =
                anchors.checkOwnCheckpoint(requestedId != null, platform != null);
        findings.progress("Checking the entries and records of the vote");
        VoteEntries entries =
                VoteEntries.check(archive, vote.id(), checkpointCheck.checkpoint(), findings);
        RecountedVote counted = count(archive, vote, checkpointCheck, entries, options.receipts());
        RecordCheck records = counted.records();
        if (counted.ofMeeting().isPresent()) {
            statements
                    .of(vote.id())
                    .ifPresent(statement ->
                            new OfficerShares(counted.ofMeeting().get(), statement, findings)
                                    .addWithoutJournal());
            findings.caveat(
                    "Only the archive of its meeting shows the notice, the officers, who was in, and whether the vote was repeated.");
        }
        if (platform != null) {
            findings.progress("Searching the public log");
            new LogSearch(platform, findings)
                    .run(
                            Map.of(vote.id(), entries),
                            checkpointCheck,
                            own,
                            records.reliesOnFormat1());
        }
        options.chain().check(counted.ofToken(), findings);
        options.register().check(archive, findings);

        return new ArchiveFacts(
                records.isLogged(),
                vote.hasResult(),
                anchors.isAnchored(entries) || platform != null,
                platform != null,
                vote.rules().token() != null && options.chain().nodes().isEmpty(),
                encryptedTotals(vote, counted, checkpointCheck),
                statements);
    }

    private static Optional<EncryptedTotals> encryptedTotals(
            ShownVote vote, RecountedVote counted, CheckpointCheck checkpointCheck) {
        SecretCheck secret = counted.secret();
        if (secret == null || vote.hasResult() || secret.data().isEmpty()) {
            return Optional.empty();
        }
        PublicData data = secret.data().orElseThrow();
        boolean mayBeOpened = !counted.staysSealed();
        boolean isFormat1 = counted.records().reliesOnFormat1();
        return checkpointCheck
                .signer()
                .map(key ->
                        new EncryptedTotals(
                                vote, data, secret.group(), mayBeOpened, key, isFormat1));
    }

    private ArchiveFacts runMeeting(
            Archive archive, @Nullable UUID requestedId, @Nullable PlatformClient platform)
            throws CannotVerifyException, InterruptedException {
        statements = new Statements(true);
        UUID meetingId = MeetingCheck.idOf(archive);
        findings.require(
                requestedId == null || requestedId.equals(meetingId),
                "The platform has sent the archive of another meeting.");
        CheckpointCheck checkpointCheck = new CheckpointCheck(archive, findings);
        TrustAnchors anchors = new TrustAnchors(options, checkpointCheck, findings);
        anchors.checkSignatures();
        Optional<Checkpoint> own =
                anchors.checkOwnCheckpoint(requestedId != null, platform != null);
        Map<UUID, List<OwnReceipt>> unchecked =
                new HashMap<>(
                        options.receipts().stream()
                                .collect(Collectors.groupingBy(OwnReceipt::proposalId)));
        MeetingCheck.VoteChecks votes =
                (nested, vote, entries) -> {
                    List<OwnReceipt> receipts =
                            Objects.requireNonNullElse(unchecked.remove(vote.id()), List.of());
                    return count(nested, vote, checkpointCheck, entries, receipts).ofMeeting();
                };
        MeetingCheck meeting =
                new MeetingCheck(
                        archive,
                        meetingId,
                        checkpointCheck.checkpoint(),
                        votes,
                        statements,
                        findings);
        Map<UUID, VoteEntries> entries = Fields.ofRecords(meeting::run);
        for (UUID voteId : unchecked.keySet()) {
            if (findings.require(
                    archive.votes().contains(voteId),
                    "Your receipt is of the vote %s, which this meeting does not show.",
                    voteId)) {
                findings.note("Your receipt is of the vote %s, which has no result.", voteId);
            }
        }
        if (platform != null) {
            findings.progress("Searching the public log");
            new LogSearch(platform, findings).run(entries, checkpointCheck, own, false);
        }
        options.chain().check(Optional.empty(), findings);
        options.register().check(archive, findings);
        VoteEntries last =
                Collections.max(
                        entries.values(), Comparator.comparingLong(VoteEntries::lastPosition));
        return new ArchiveFacts(
                true,
                true,
                anchors.isAnchored(last) || platform != null,
                platform != null,
                false,
                Optional.empty(),
                statements);
    }

    private RecountedVote count(
            Archive archive,
            ShownVote vote,
            CheckpointCheck checkpointCheck,
            VoteEntries entries,
            List<OwnReceipt> receipts) {
        findings.note(
                "It ran from %s to %s, under the system %s.",
                vote.frame().startsAt(), vote.frame().endsAt(), vote.rules().system().code());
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
        ballots.run(archive, receipts.stream().map(OwnReceipt::hash).toList());
        Optional<MeetingVote> ofMeeting =
                Fields.ofRecords(() ->
                        MeetingVote.check(vote, records, electorate, ballots.voters(), findings));
        ballots.recount(ofMeeting.map(found -> found.attendance().present()));
        receipts.forEach(receipt ->
                receipt.check(vote, checkpointCheck.keys(), records, entries, ballots, findings));
        findings.require(
                ofMeeting.isEmpty() || vote.rules().token() == null,
                "A vote of token holders cannot be part of a meeting.");
        Optional<TokenVote> ofToken = TokenVote.check(archive, vote, records, electorate, findings);
        if (vote.hasResult() && findings.discrepancies() == 0) {
            Statement statement = statements.begin(vote, records);
            if (ofToken.isPresent()) {
                ofToken.get().addTo(statement, archive, findings);
            } else if (ofMeeting.isEmpty()) {
                statement.addPlatform(statement.cast(), statement.ballots());
            }
        }
        return new RecountedVote(records, secret, ballots.staysSealed(), ofMeeting, ofToken);
    }
}
