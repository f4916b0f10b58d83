package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.RecordedBallot;
import com.rechain.dao.tally.rules.ChangeOfVote;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Checks each ballot against its receipt, the log, the rules and the electorate, and counts it. */
public final class BallotsCheck {
    private final ShownVote vote;
    private final VoteEntries entries;
    private final RecordCheck records;
    private final ElectorateCheck electorate;
    private final Findings findings;
    private final Recount count;
    private final TellerSheetCheck paper;
    private final ProxyBallotCheck proxyBallots;
    private final String rulesHash;

    private final Map<UUID, Integer> revisions = new HashMap<>();
    private final Set<String> missing = new HashSet<>();

    private Map<UUID, BigInteger> takenBack = Map.of();

    public BallotsCheck(
            ShownVote vote,
            VoteEntries entries,
            RecordCheck records,
            ElectorateCheck electorate,
            @Nullable SecretCheck secret,
            Findings findings) {
        this.vote = vote;
        this.entries = entries;
        this.records = records;
        this.electorate = electorate;
        this.findings = findings;
        count = new Recount(vote, secret, findings);
        paper = Fields.ofRecords(() -> new TellerSheetCheck(vote, records, findings));
        proxyBallots =
                new ProxyBallotCheck(vote, electorate, records.revisions().holders, findings);
        rulesHash = vote.rules().hash();
    }

    /**
     * Checks all ballots. It reads them twice, because delegated weight depends on who has voted.
     *
     * @param sought the hashes of the user's receipts, for later calls of {@link #counts}
     */
    public void run(Archive archive, List<String> sought) {
        missing.addAll(sought);
        archive.eachLine(
                ArchiveFile.BALLOTS,
                line -> {
                    JsonNode ballot = Fields.json(line);
                    UUID voterId = Fields.id(ballot, "voterId");
                    findings.require(
                            revisions.put(voterId, ballot.at("/receipt/revision").asInt()) == null,
                            "Voter %s has two ballots.",
                            voterId);
                });
        proxyBallots.checkLabels(records);
        takenBack = electorate.takenBack(revisions.keySet());
        archive.eachLine(ArchiveFile.BALLOTS, line -> check(archive.json("ballot", line)));
        records.setCastBy(proxyBallots.castBy());
        paper.finish(voters(), proxyBallots.castBy().keySet())
                .ifPresent(urn -> count.addUrn(urn, paper.cast()));
        if (archive.has(ArchiveFile.REPLACED)) {
            archive.eachLine(
                    ArchiveFile.REPLACED,
                    line ->
                            records.revisions()
                                    .markShown(ReceiptFields.of(archive.json("receipt", line))));
        }
        if (vote.rules().isSecret()) {
            records.revisions().requireAllShown();
        }
        long unlabelled = records.revisions().finish(records.hasAllBallots());
        if (unlabelled > 0) {
            records.cannotProve(
                    "that %,d entries without content are replaced ballots, and not dropped ballots, another key or another result",
                    unlabelled);
        }
    }

    /** Decides the vote again, and compares that with the certified result. */
    public void recount() {
        recount(Optional.empty());
    }

    /** Decides the vote again, with the attendance if the vote belongs to a meeting. */
    public void recount(Optional<Present> attendance) {
        Eligibility eligible =
                proxyBallots
                        .addTo(
                                electorate.eligible(
                                        revisions.keySet(), vote.rules().countsRepresented()))
                        .withWithdrawn(WithdrawalCheck.run(vote, records, findings));
        count.finish(
                attendance.map(eligible::withAttendance).orElse(eligible),
                electorate.root(),
                revisions.size(),
                records);
    }

    /** The ids of all voters with a ballot. */
    public Set<UUID> voters() {
        return Collections.unmodifiableSet(revisions.keySet());
    }

    /** Whether the rules decide this secret vote without decrypting it. */
    public boolean staysSealed() {
        return count.staysSealed();
    }

    /** The revision of a voter's ballot that counts; 0 if there is none. */
    int revisionOf(UUID voterId) {
        return revisions.getOrDefault(voterId, 0);
    }

    /** Whether the ballot with this hash, which was passed to {@link #run}, is counted. */
    boolean counts(String hash) {
        return !missing.contains(hash);
    }

    private void check(JsonNode stored) {
        UUID voterId = Fields.id(stored, "voterId");
        if (!findings.require(
                stored.path("receipt").isObject(),
                "The ballot of %s has no receipt: it was added.",
                voterId)) {
            return;
        }
        CastReceipt receipt = CastReceipt.of(stored.path("receipt"));
        RecordedBallot ballot = receipt.ballot();
        String reason = stored.path("reason").textValue();
        findings.require(
                ballot.voterId().equals(voterId) && ballot.proposalId().equals(vote.id()),
                "The ballot of %s has the receipt of another voter or vote: it was replayed.",
                voterId);
        findings.require(
                receipt.hasItsHash(),
                "The receipt of %s does not have its hash: it was changed.",
                voterId);
        findings.require(
                stored.path("choice").equals(receipt.fields().choice()),
                "The choice of %s is not the one on the receipt.",
                voterId);
        findings.require(
                Objects.equals(reason == null ? null : Sha256.hex(reason), ballot.reasonHash())
                        && (reason != null || stored.path("reason").isNull()),
                "The reason of %s is not the one on the receipt.",
                voterId);
        findings.require(
                vote.rules().token() != null
                        || (receipt.fields().signature() == null && !stored.has("signature")),
                "The ballot of %s has a wallet's signature, but the rules name no token.",
                voterId);
        missing.remove(receipt.hash());
        proxyBallots.add(receipt);
        checkRules(ballot);
        if (records.hasAllBallots() || entries.has(receipt.computedHash())) {
            checkEntry(ballot, receipt.computedHash());
        }
        count(voterId, receipt, Fields.weight(stored, "weight"));
    }

    private void checkRules(RecordedBallot ballot) {
        UUID voterId = ballot.voterId();
        findings.require(
                ballot.rulesHash().equals(rulesHash),
                "The ballot of %s was cast under other rules.",
                voterId);
        findings.require(
                !ballot.castAt().isBefore(vote.frame().startsAt())
                        && (ballot.castAt().isBefore(vote.frame().endsAt()) || paper.has(voterId)),
                "The ballot of %s was cast while the vote was not open.",
                voterId);
        findings.require(
                proxyBallots.isFirst(ballot) || vote.rules().changeOfVote() != ChangeOfVote.NONE,
                "The ballot of %s replaces another, which the rules forbid.",
                voterId);
    }

    private void checkEntry(RecordedBallot ballot, String hash) {
        OptionalInt number = entries.explain(hash);
        if (findings.require(
                number.isPresent(),
                "The ballot of %s is not in the log: it was changed or added.",
                ballot.voterId())) {
            records.revisions().checkCountedBallot(number.getAsInt(), ballot);
            findings.require(
                    records.isOpenAt(number.getAsInt()),
                    "The ballot of %s was logged while the vote was not open.",
                    ballot.voterId());
        }
    }

    private void count(UUID voterId, CastReceipt receipt, BigInteger shown) {
        Optional<BigInteger> frozen = electorate.frozenWeight(voterId);
        if (!findings.require(
                frozen.isPresent(), "%s has a ballot, and is not in the electorate.", voterId)) {
            return;
        }
        BigInteger weight = frozen.get().subtract(takenBack.getOrDefault(voterId, BigInteger.ZERO));
        BigInteger cast = receipt.ballot().weight();
        findings.require(
                shown.equals(weight),
                "The ballot of %s has the weight %s; the electorate gives it %s.",
                voterId,
                shown,
                weight);
        findings.require(
                cast.compareTo(weight) >= 0 && cast.compareTo(frozen.get()) <= 0,
                "The receipt of %s has the weight %s; the electorate gives it %s.",
                voterId,
                cast,
                weight);
        paper.add(
                receipt.ballot(),
                receipt.holderId() == null && proxyBallots.isFirst(receipt.ballot()),
                entries.numberOf(receipt.hash()),
                weight);
        if (!paper.isInUrn(voterId)) {
            count.add(voterId, receipt.fields().choice(), weight);
        }
    }
}
