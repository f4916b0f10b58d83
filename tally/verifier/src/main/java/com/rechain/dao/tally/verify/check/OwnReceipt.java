package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedReceipt;
import com.rechain.dao.tally.record.RecordedBallot;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A receipt that a voter passes to the verifier, to check that the ballot was counted. */
public final class OwnReceipt {
    private final CastReceipt receipt;
    private final @Nullable String signature;

    private final Optional<Fingerprint> logKey;

    private OwnReceipt(
            CastReceipt receipt, @Nullable String signature, Optional<Fingerprint> logKey) {
        this.logKey = logKey;
        this.receipt = receipt;
        this.signature = signature;
    }

    /**
     * Reads a receipt, or an object with {@code receipt} and {@code receiptSignature}.
     *
     * @throws IllegalArgumentException if it is neither
     */
    public static OwnReceipt parse(String text) {
        JsonNode file = Fields.json(text);
        return new OwnReceipt(
                CastReceipt.of(file.has("receipt") ? file.path("receipt") : file),
                file.path("receiptSignature").textValue(),
                Fingerprint.parse(file.path("keyFingerprint").asText()));
    }

    /** Whether the platform's response is a valid receipt for this secret ballot. */
    public static boolean isOf(JsonNode answer, UUID proposalId, EncryptedChoice choice) {
        try {
            ReceiptFields fields = ReceiptFields.of(answer);
            return fields.hasItsHash()
                    && fields.ballot().proposalId().equals(proposalId)
                    && fields.ballot().choice().equals(choice.canonical());
        } catch (IllegalArgumentException | DateTimeException _) {
            return false;
        }
    }

    public UUID proposalId() {
        return receipt.ballot().proposalId();
    }

    public String hash() {
        return receipt.hash();
    }

    /** The key of the log when the receipt was saved. Only receipts of logged ballots name it. */
    public Optional<Fingerprint> logKey() {
        return logKey;
    }

    /** Checks that its ballot counts, or that a later one of the same voter does. */
    public void check(
            ShownVote vote,
            List<NoteKey> keys,
            RecordCheck records,
            VoteEntries entries,
            BallotsCheck ballots,
            Findings findings) {
        RecordedBallot ballot = receipt.ballot();
        findings.note("Your receipt is of the account %s.", ballot.voterId());
        int counted = ballots.revisionOf(ballot.voterId());
        if (findings.require(
                        ballot.proposalId().equals(vote.id()),
                        "Your receipt is of another vote, %s.",
                        ballot.proposalId())
                && findings.require(
                        receipt.hasItsHash(),
                        "Your receipt does not have its hash: it was changed.")
                && findings.require(isSigned(keys), "The signature of your receipt is not valid.")
                && findings.require(
                        (!records.hasAllBallots() && logKey.isEmpty())
                                || entries.has(receipt.hash()),
                        "The ballot of your receipt is not in the log.")
                && findings.require(
                        counted >= ballot.revision(),
                        "The ballot of your receipt was not counted.")) {
            if (counted > ballot.revision()) {
                findings.note(
                        "Your receipt is of ballot %d. Ballot %d has replaced it: if you did not cast that one, tell your space.",
                        ballot.revision(), counted);
            } else if (findings.require(
                    ballots.counts(receipt.hash()),
                    "Another ballot was counted in place of the one on your receipt.")) {
                findings.note("The ballot of your receipt was counted.");
            }
        }
    }

    private boolean isSigned(List<NoteKey> keys) {
        if (signature == null) {
            return true;
        }
        SignedReceipt signed = new SignedReceipt(receipt.canonical(), signature);
        return keys.stream().anyMatch(signed::isSignedBy);
    }
}
