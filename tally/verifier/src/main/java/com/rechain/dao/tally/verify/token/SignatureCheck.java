package com.rechain.dao.tally.verify.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.signature.ChoiceWords;
import com.rechain.dao.tally.chain.signature.KeyRecovery;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.chain.signature.TypedBallot;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.BallotSignature;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.ReceiptFields;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Checks that a holder's key has signed each ballot, and collects the ballots of contracts for a
 * node.
 */
final class SignatureCheck {

    /** Recovering keys takes most of the time, so all cores share a batch. */
    private static final int BATCH = 1_024;

    /** A signature over the hash of a ballot. */
    record Signed(Address voter, byte[] hash, byte[] signature) {}

    /** A signature that a contract is said to have accepted at a block. */
    record ContractBallot(Signed signed, long block) {}

    private final ShownVote vote;
    private final String contentHash;
    private final Map<UUID, HoldersCheck.Holder> holders;
    private final Findings findings;
    private final List<Signed> ofKeys = new ArrayList<>();
    private final List<ContractBallot> ofContracts = new ArrayList<>();

    SignatureCheck(
            ShownVote vote,
            String contentHash,
            Map<UUID, HoldersCheck.Holder> holders,
            Findings findings) {
        this.vote = vote;
        this.contentHash = contentHash;
        this.holders = holders;
        this.findings = findings;
    }

    List<ContractBallot> run(Archive archive, Block frozenAt) {
        archive.eachLine(ArchiveFile.BALLOTS, line -> read(Fields.json(line)));
        recoverKeys();
        ofContracts.forEach(ballot ->
                findings.require(
                        ballot.block() >= frozenAt.number(),
                        "The ballot of %s was checked at block %d, before the block of the electorate.",
                        ballot.signed().voter(),
                        ballot.block()));
        if (!ofContracts.isEmpty()) {
            findings.note(
                    "Ballots of contracts, whose signatures only a node can check: %,d.",
                    ofContracts.size());
        }
        return ofContracts;
    }

    private void read(JsonNode stored) {
        HoldersCheck.Holder holder = holders.get(Fields.id(stored, "voterId"));
        // A ballot without a holder or a receipt is a discrepancy already.
        if (holder != null && stored.path("receipt").isObject()) {
            check(holder.address(), stored, ReceiptFields.of(stored.path("receipt")));
        }
        if (ofKeys.size() == BATCH) {
            recoverKeys();
        }
    }

    private void check(Address voter, JsonNode stored, ReceiptFields receipt) {
        BallotSignature logged = receipt.signature();
        if (logged == null
                || !(Signatures.parse(stored.path("signature").asText())
                        instanceof Parsed.Accepted<byte[]>(byte[] signature))) {
            findings.add("The ballot of %s has no signature.", voter);
            return;
        }
        Long block = logged.block();
        findings.require(
                logged.equals(BallotSignature.of(signature, block)),
                "The signature of %s is not the one on the receipt.",
                voter);
        TypedBallot ballot =
                new TypedBallot(
                        voter,
                        vote.id(),
                        vote.title(),
                        ChoiceWords.of(receipt.choice(), vote.frame().choices()),
                        stored.path("reason").asText(""),
                        receipt.ballot().revision(),
                        contentHash);
        Signed signed = new Signed(voter, ballot.hash(), signature);
        if (block == null) {
            ofKeys.add(signed);
        } else {
            ofContracts.add(new ContractBallot(signed, block));
        }
    }

    private void recoverKeys() {
        ofKeys.parallelStream()
                .filter(one -> !KeyRecovery.isSignedBy(one.voter(), one.hash(), one.signature()))
                .toList()
                .forEach(forged ->
                        findings.add(
                                "The key of %s has not signed its ballot: it was forged, changed or replayed.",
                                forged.voter()));
        ofKeys.clear();
    }
}
