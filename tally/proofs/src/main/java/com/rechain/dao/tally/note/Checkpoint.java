package com.rechain.dao.tally.note;

import com.rechain.dao.tally.log.MerkleTree;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A snapshot of the public log: its name ("origin"), its size, and its Merkle root.
 *
 * @param root in Base64
 */
public record Checkpoint(String origin, long size, String root) {
    private static final Pattern TEXT =
            Pattern.compile("([^\n]+)\n(0|[1-9][0-9]{0,17})\n([A-Za-z0-9+/]{43}=)\n");

    public static Checkpoint of(String origin, MerkleTree tree) {
        return new Checkpoint(origin, tree.size(), Base64.getEncoder().encodeToString(tree.root()));
    }

    /** Reads the text of a note; empty if it is no checkpoint. */
    public static Optional<Checkpoint> in(SignedNote note) {
        Matcher lines = TEXT.matcher(note.text());
        return lines.matches()
                ? Optional.of(
                        new Checkpoint(
                                lines.group(1), Long.parseLong(lines.group(2)), lines.group(3)))
                : Optional.empty();
    }

    /** The text that is signed. */
    public String text() {
        return origin + "\n" + size + "\n" + root + "\n";
    }

    public byte[] rootHash() {
        return Base64.getDecoder().decode(root);
    }
}
