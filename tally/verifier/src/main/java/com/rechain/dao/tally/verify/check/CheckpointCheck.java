package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.log.MerkleProofs;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.record.ArchiveFile;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Checks who has signed the public log's checkpoint in an archive, and that it continues an earlier
 * checkpoint.
 */
public final class CheckpointCheck {
    private final Archive archive;
    private final Findings findings;
    private final List<NoteKey> keys = new ArrayList<>();
    private final SignedNote note;
    private final Checkpoint checkpoint;

    public CheckpointCheck(Archive archive, Findings findings) {
        this.archive = archive;
        this.findings = findings;
        archive.eachLine(
                ArchiveFile.KEYS,
                line -> keys.add(NoteKey.parse(line).orElseThrow(() -> notA("verifier key"))));
        note =
                archive.read(
                        ArchiveFile.CHECKPOINT,
                        text -> SignedNote.parse(text).orElseThrow(() -> notA("signed note")));
        checkpoint =
                archive.read(
                        ArchiveFile.CHECKPOINT,
                        _ -> Checkpoint.in(note).orElseThrow(() -> notA("checkpoint")));
    }

    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /** The fingerprint of the archive's own key, if that has signed its checkpoint. */
    public Optional<Fingerprint> signer() {
        return signerOf(note);
    }

    /** The fingerprint of the archive's key that signed another checkpoint, if any. */
    public Optional<Fingerprint> signerOf(SignedNote other) {
        return signer(other, keys).map(NoteKey::fingerprint);
    }

    /** Whether the archive has what {@link #continues} needs for this checkpoint. */
    public boolean canCompare(Checkpoint other) {
        return other.size() == 0
                || other.size() == checkpoint.size()
                || archive.read(
                        ArchiveFile.CONSISTENCY,
                        text ->
                                other.size() < checkpoint.size()
                                        && text.startsWith("old " + other.size() + "\n"));
    }

    /** The keys that the platform publishes. */
    public List<NoteKey> keys() {
        return List.copyOf(keys);
    }

    /**
     * Checks the checkpoint's signatures.
     *
     * @param trusted log keys that the user supplied; if empty, the archive's keys are used
     * @param witnesses each of them must have cosigned
     */
    public void signatures(List<NoteKey> trusted, List<NoteKey> witnesses) {
        signer(note, trusted.isEmpty() ? keys : trusted)
                .ifPresentOrElse(
                        key ->
                                findings.note(
                                        "Checkpoint %d is signed by %s, whose fingerprint is %s",
                                        checkpoint.size(), key, key.fingerprint()),
                        () ->
                                findings.add(
                                        "The checkpoint has no valid signature by a key %s.",
                                        trusted.isEmpty() ? "of the platform" : "that you gave"));
        for (NoteKey witness : witnesses) {
            findings.require(
                    note.signatureBy(witness.forCosignatures()).isPresent(),
                    "The witness %s has not cosigned the checkpoint.",
                    witness.name());
        }
    }

    /** Checks that the log of the archive begins with all that an earlier checkpoint covered. */
    public void continues(SignedNote earlierNote) {
        Checkpoint earlier = Checkpoint.in(earlierNote).orElseThrow();
        findings.require(
                signer(earlierNote, keys).isPresent(),
                "Your earlier checkpoint is not signed by a key that the platform publishes.");
        if (!earlier.origin().equals(checkpoint.origin())) {
            findings.note(
                    "The log was restored from a backup since your checkpoint: %s is now %s.",
                    earlier.origin(), checkpoint.origin());
        }
        if (earlier.size() > checkpoint.size()) {
            findings.add(
                    "The archive's checkpoint is stale: it has %d entries, and your earlier one has %d.",
                    checkpoint.size(), earlier.size());
            return;
        }
        List<byte[]> proof =
                earlier.size() == checkpoint.size() || earlier.size() == 0
                        ? List.of()
                        : archive.read(
                                ArchiveFile.CONSISTENCY, text -> proof(text, earlier.size()));
        findings.require(
                MerkleProofs.consistent(
                        earlier.size(),
                        earlier.rootHash(),
                        checkpoint.size(),
                        checkpoint.rootHash(),
                        proof),
                "The log has forked: it does not begin with the %d entries of your earlier checkpoint.",
                earlier.size());
    }

    /**
     * The key among {@code keys} that is named like the origin of a checkpoint, and has signed it.
     */
    public static Optional<NoteKey> signer(SignedNote note, List<NoteKey> keys) {
        return keys.stream()
                .filter(key ->
                        note.text().startsWith(key.name() + "\n")
                                && note.signatureBy(key).isPresent())
                .findFirst();
    }

    private static List<byte[]> proof(String text, long since) {
        if (!text.startsWith("old " + since + "\n")) {
            throw new IllegalArgumentException(
                    "it has no proof for your checkpoint. Download the archive with ?since="
                            + since);
        }
        return text.lines().skip(1).map(Base64.getDecoder()::decode).toList();
    }

    private static IllegalArgumentException notA(String what) {
        return new IllegalArgumentException("this is no " + what);
    }
}
