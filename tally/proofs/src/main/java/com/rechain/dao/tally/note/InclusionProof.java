package com.rechain.dao.tally.note;

import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleProofs;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows without any server that an entry is in a log, in the format of C2SP tlog-proof.
 *
 * @param index the position of the entry
 * @param path the audit path in Base64, nearest sibling first
 */
public record InclusionProof(long index, List<String> path, SignedNote checkpoint) {
    private static final String FORMAT = "c2sp.org/tlog-proof@v1\n";
    private static final Pattern TEXT =
            Pattern.compile(
                    Pattern.quote(FORMAT)
                            + "index (0|[1-9][0-9]{0,17})\n((?:[A-Za-z0-9+/]{43}=\n){0,63})\n(.*)",
                    Pattern.DOTALL);

    public InclusionProof {
        path = List.copyOf(path);
    }

    /** Reads a proof, without checking it. Empty if it has another form. */
    public static Optional<InclusionProof> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long index = Long.parseLong(parts.group(1));
        List<String> path = parts.group(2).lines().toList();
        return SignedNote.parse(parts.group(3)).map(note -> new InclusionProof(index, path, note));
    }

    /** Whether the tree of the checkpoint has this entry. Its signatures are not checked here. */
    public boolean includes(LogEntry entry) {
        List<byte[]> hashes = path.stream().map(Base64.getDecoder()::decode).toList();
        return Checkpoint.in(checkpoint)
                .filter(tree ->
                        MerkleProofs.includes(
                                entry.leafHash(), index, tree.size(), hashes, tree.rootHash()))
                .isPresent();
    }

    /** The proof as it is published. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(FORMAT + "index " + index + "\n");
        path.forEach(hash -> text.append(hash).append('\n'));
        return text + "\n" + checkpoint;
    }
}
