package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedReceipt;
import com.rechain.dao.tally.record.RecordedBallot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A receipt that a voter has kept, with its signature if the file has one. */
public final class OwnReceipt {
    private final ReceiptFields receipt;
    private final @Nullable String signature;

    private OwnReceipt(ReceiptFields receipt, @Nullable String signature) {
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
                ReceiptFields.of(file.has("receipt") ? file.path("receipt") : file),
                file.path("receiptSignature").textValue());
    }

    public String hash() {
        return receipt.hash();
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
                        !records.isLogged() || entries.has(receipt.hash()),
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
        SignedReceipt signed =
                new SignedReceipt(receipt.ballot().receipt(receipt.hash()), signature);
        return keys.stream().anyMatch(signed::isSignedBy);
    }
}
