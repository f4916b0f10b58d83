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
 * Ties an archive to the real platform: compares its log checkpoint with the trust anchors that the
 * user supplies (keys, an earlier checkpoint, receipts).
 */
final class TrustAnchors {
    private final VerifyOptions options;
    private final CheckpointCheck checkpointCheck;
    private final Findings findings;

    TrustAnchors(VerifyOptions options, CheckpointCheck checkpointCheck, Findings findings) {
        this.options = options;
        this.checkpointCheck = checkpointCheck;
        this.findings = findings;
    }

    void checkSignatures() {
        List<NoteKey> trusted = options.keys().among(checkpointCheck.keys());
        if (findings.require(
                options.keys().isEmpty() || !trusted.isEmpty(),
                "The checkpoint has no valid signature by a key that you gave.")) {
            checkpointCheck.signatures(trusted, options.witnesses());
        }
    }

    /**
     * Compares the archive with the user's own checkpoint. The archive has a consistency proof only
     * for the checkpoint that it was downloaded for; {@link LogSearch} compares any other.
     *
     * @return the checkpoint that the log search must still compare, if any
     */
    Optional<Checkpoint> checkOwnCheckpoint(boolean isDownloaded, boolean isSearched)
            throws CannotVerifyException {
        SignedNote note = options.ownCheckpoint();
        if (note == null) {
            return Optional.empty();
        }
        Checkpoint own = Checkpoint.in(note).orElseThrow();
        if (isDownloaded || checkpointCheck.canCompare(own)) {
            checkpointCheck.continues(note);
            return Optional.empty();
        }
        if (isSearched) {
            return Optional.of(own);
        }
        throw new CannotVerifyException(
                "Your checkpoint is %s than the archive, which has no proof for your checkpoint. Add --log with the address of the platform, or download the archive again with ?since=%d"
                        .formatted(
                                own.size() > checkpointCheck.checkpoint().size()
                                        ? "newer"
                                        : "older",
                                own.size()));
    }

    /**
     * Whether a key, receipt or checkpoint of the user ties the archive to the platform. A witness
     * does not, because it also cosigns other logs.
     */
    boolean isAnchored(VoteEntries entries) {
        List<Fingerprint> ofReceipts =
                options.receipts().stream().flatMap(receipt -> receipt.logKey().stream()).toList();
        boolean isOfReceipt = checkpointCheck.signer().filter(ofReceipts::contains).isPresent();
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
        SignedNote note = options.ownCheckpoint();
        return note != null
                && (checkpointCheck.signerOf(note).equals(checkpointCheck.signer())
                        || Checkpoint.in(note).orElseThrow().size() > entries.lastPosition());
    }
}
