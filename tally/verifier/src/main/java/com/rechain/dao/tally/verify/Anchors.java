package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.verify.check.CheckpointCheck;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.VoteEntries;
import java.util.List;
import java.util.Optional;

/**
 * Compares an archive's checkpoint with the keys, checkpoint and receipts that the user supplies.
 */
final class Anchors {
    private final VerifyOptions options;
    private final CheckpointCheck head;
    private final Findings findings;

    Anchors(VerifyOptions options, CheckpointCheck head, Findings findings) {
        this.options = options;
        this.head = head;
        this.findings = findings;
    }

    void checkSignatures() {
        List<NoteKey> trusted = options.keys().among(head.keys());
        if (findings.require(
                options.keys().isEmpty() || !trusted.isEmpty(),
                "The checkpoint has no valid signature by a key that you gave.")) {
            head.signatures(trusted, options.witnesses());
        }
    }

    /**
     * Compares the archive with the user's own checkpoint. The archive has no proof for a later
     * checkpoint, or for one that it was not downloaded for; the log search compares those.
     *
     * @return the checkpoint that the log search must compare
     */
    Optional<Checkpoint> checkOwnCheckpoint(boolean isDownloaded, boolean isSearched)
            throws CannotVerifyException {
        SignedNote note = options.earlier();
        if (note == null) {
            return Optional.empty();
        }
        Checkpoint own = Checkpoint.in(note).orElseThrow();
        if (isDownloaded || head.canCompare(own)) {
            head.continues(note);
            return Optional.empty();
        }
        if (isSearched) {
            return Optional.of(own);
        }
        throw new CannotVerifyException(
                "Your checkpoint is %s than the archive, which has no proof for your checkpoint. Add --log with the address of the platform, or download the archive again with ?since=%d"
                        .formatted(
                                own.size() > head.checkpoint().size() ? "newer" : "older",
                                own.size()));
    }

    /**
     * Whether anything besides the log itself ties the archive to the platform. A witness does not,
     * because it cosigns the logs of others too.
     */
    boolean isAnchored(VoteEntries entries) {
        List<Fingerprint> ofReceipts =
                options.receipts().stream().flatMap(receipt -> receipt.logKey().stream()).toList();
        boolean isOfReceipt = head.signer().filter(ofReceipts::contains).isPresent();
        if (!isOfReceipt && !ofReceipts.isEmpty()) {
            findings.note(
                    "Your receipt names another key, %s. Either the platform has changed its key, or this archive is not from it.",
                    ofReceipts.getFirst());
        }
        return !options.keys().isEmpty() || isOfReceipt || isOfOwnCheckpoint(entries);
    }

    /**
     * Anyone can continue a log under another key, so the user's checkpoint must have the same
     * signer or already cover the vote.
     */
    private boolean isOfOwnCheckpoint(VoteEntries entries) {
        SignedNote note = options.earlier();
        return note != null
                && (head.signerOf(note).equals(head.signer())
                        || Checkpoint.in(note).orElseThrow().size() > entries.lastPosition());
    }
}
