package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleProofs;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.log.MultiProof;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A public log in memory, under a key that its operator holds. It has fewer than 256 entries. */
final class SignedLog {
    String origin = "vote.example.org/log/5f1c9be0";

    final List<LogEntry> entries = new ArrayList<>();
    private final KeyPair pair;

    SignedLog() {
        this(newPair());
    }

    private SignedLog(KeyPair pair) {
        this.pair = pair;
        for (int other = 0; other < 3; other++) {
            entries.add(new LogEntry(new UUID(1, other), Sha256.hex("another vote " + other)));
        }
    }

    /** Another log under the same key. */
    SignedLog fork() {
        return new SignedLog(pair);
    }

    NoteKey key() {
        byte[] encoded = pair.getPublic().getEncoded();
        return NoteKey.of(origin, Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    }

    SignedNote checkpoint() {
        String text =
                new Checkpoint(origin, entries.size(), base64(root(0, entries.size()))).text();
        return new SignedNote(text, List.of(new SignedNote.Line(origin, key().encode(sign(text)))));
    }

    /** The line by which this key, as a witness, cosigns a checkpoint at the time 0. */
    String cosignature(SignedNote note) {
        byte[] signed =
                ByteBuffer.allocate(72)
                        .putLong(0)
                        .put(sign("cosignature/v1\ntime 0\n" + note.text()))
                        .array();
        return "— " + origin + " " + key().forCosignatures().encode(signed) + "\n";
    }

    private byte[] sign(String text) {
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(pair.getPrivate());
            signer.update(text.getBytes(UTF_8));
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The files of an archive that prove these of the log's entries. */
    Map<String, String> proving(List<LogEntry> shown) {
        long[] positions =
                LongStream.range(0, entries.size())
                        .filter(at -> shown.contains(entries.get((int) at)))
                        .toArray();
        StringBuilder proof = new StringBuilder();
        MultiProof.write(
                this::root,
                entries.size(),
                positions,
                hash -> proof.append(base64(hash)).append('\n'));
        return Map.of(
                "keys.txt", key() + "\n",
                "checkpoint.txt", checkpoint().toString(),
                "consistency.txt", "old 0\n",
                "entries.txt",
                        LongStream.of(positions)
                                .mapToObj(at -> at + " " + entries.get((int) at).hash() + "\n")
                                .collect(Collectors.joining()),
                "inclusion.txt", proof.toString());
    }

    /**
     * The platform's responses, by path. The tiles are whole; a stand-in cuts them to their width.
     */
    Map<String, byte[]> answers() {
        ByteArrayOutputStream bundle = new ByteArrayOutputStream();
        ByteArrayOutputStream leaves = new ByteArrayOutputStream();
        for (LogEntry entry : entries) {
            bundle.writeBytes(new byte[] {0, LogEntry.LENGTH});
            bundle.writeBytes(entry.bytes());
            leaves.writeBytes(entry.leafHash());
        }
        Map<String, byte[]> answers = new TreeMap<>();
        answers.put("/log/checkpoint", checkpoint().toString().getBytes(UTF_8));
        answers.put(
                "/log/keys",
                ("{\"checkpoints\":[{\"key\":\"" + key() + "\"}],\"receipts\":[]}")
                        .getBytes(UTF_8));
        answers.put("/log/tile/entries/000", bundle.toByteArray());
        answers.put("/log/tile/0/000", leaves.toByteArray());
        return answers;
    }

    String consistency(int since) {
        return "old "
                + since
                + "\n"
                + OperatedVote.lines(
                        MerkleProofs.consistency(this::root, since, entries.size()).stream()
                                .map(SignedLog::base64));
    }

    static String proofPath(LogEntry entry) {
        return "/log/proof/" + entry.proposalId() + "/" + entry.hash();
    }

    byte[] proof(LogEntry entry) {
        int index = entries.indexOf(entry);
        List<String> path =
                MerkleProofs.inclusion(this::root, index, entries.size()).stream()
                        .map(SignedLog::base64)
                        .toList();
        return new InclusionProof(index, path, checkpoint()).toString().getBytes(UTF_8);
    }

    private byte[] root(long from, long to) {
        MerkleTree tree = new MerkleTree();
        entries.subList((int) from, (int) to).forEach(entry -> tree.append(entry.leafHash()));
        return tree.root();
    }

    private static String base64(byte[] hash) {
        return Base64.getEncoder().encodeToString(hash);
    }

    private static KeyPair newPair() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
