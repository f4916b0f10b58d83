package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MultiProof;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.record.ArchiveFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * One vote's entries in the public log. An entry is "explained" once the archive has shown its
 * content. Its "number" counts within the vote, and its "position" within the whole log.
 */
public final class VoteEntries {
    private static final Pattern LINE = Pattern.compile("(0|[1-9][0-9]{0,17}) ([0-9a-f]{64})");

    /** From the hash of an entry to its number within the vote. */
    private final Map<String, Integer> numbers = new HashMap<>();

    private final BitSet explained = new BitSet();
    private long[] positions = {};
    private int count;
    private long firstPosition = -1;
    private long lastPosition = -1;

    private VoteEntries() {}

    /** Reads the entries, and checks that the checkpoint covers them. */
    public static VoteEntries check(
            Archive archive, UUID proposalId, Checkpoint checkpoint, Findings findings) {
        VoteEntries entries = new VoteEntries();
        LongStream.Builder positions = LongStream.builder();
        List<String> hashes = new ArrayList<>();
        archive.eachLine(
                ArchiveFile.ENTRIES,
                line -> {
                    Matcher parts = LINE.matcher(line);
                    if (!parts.matches()) {
                        throw new IllegalArgumentException("a position and a hash are expected");
                    }
                    entries.lastPosition = Long.parseLong(parts.group(1));
                    if (entries.count == 0) {
                        entries.firstPosition = entries.lastPosition;
                    }
                    positions.add(entries.lastPosition);
                    hashes.add(parts.group(2));
                    findings.require(
                            entries.numbers.put(hashes.getLast(), entries.count++) == null,
                            "The log has %s twice.",
                            hashes.getLast());
                });
        List<byte[]> proof = new ArrayList<>();
        archive.eachLine(
                ArchiveFile.INCLUSION, line -> proof.add(Base64.getDecoder().decode(line)));
        entries.positions = positions.build().toArray();
        Optional<byte[]> root =
                MultiProof.root(
                        checkpoint.size(),
                        entries.positions,
                        n -> new LogEntry(proposalId, hashes.get(n)).leafHash(),
                        proof.iterator());
        findings.require(
                root.filter(found -> Arrays.equals(found, checkpoint.rootHash())).isPresent(),
                "The entries of this vote are not those that the checkpoint covers: one was changed, moved, added or dropped.");
        return entries;
    }

    public boolean has(String hash) {
        return numbers.containsKey(hash);
    }

    /** The position in the log of the vote's first entry; -1 if it has none. */
    public long firstPosition() {
        return firstPosition;
    }

    /** The position in the log of the vote's last entry; -1 if it has none. */
    public long lastPosition() {
        return lastPosition;
    }

    /** The position in the log of the entry with this number. */
    public long positionOf(int number) {
        return positions[number];
    }

    /** The number of an entry within the vote; -1 if there is none. */
    public int numberOf(String hash) {
        return numbers.getOrDefault(hash, -1);
    }

    /** Marks an entry as explained, and returns its number; empty if there is no such entry. */
    public OptionalInt explain(String hash) {
        Integer number = numbers.get(hash);
        if (number == null) {
            return OptionalInt.empty();
        }
        explained.set(number);
        return OptionalInt.of(number);
    }

    public void explain(int number) {
        explained.set(number);
    }

    public boolean isExplained(int number) {
        return explained.get(number);
    }

    public int count() {
        return count;
    }
}
