package com.rechain.dao.tally.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.log.Tile;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.verify.check.CheckpointCheck;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.VoteEntries;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Reads the whole public log, and looks for entries of the vote that its archive leaves out, such
 * as a dropped ballot or a second result.
 */
final class LogSearch {
    private static final int STORED_ENTRY_BYTES = 2 + LogEntry.LENGTH;
    private static final int PROGRESS_EVERY_TILES = 400;

    private final PlatformClient platform;
    private final Findings findings;

    LogSearch(PlatformClient platform, Findings findings) {
        this.platform = platform;
        this.findings = findings;
    }

    /**
     * @param shown the archive's entries, by the id of their vote or meeting
     * @param own the user's own checkpoint, which the log must agree with
     * @param reliesOnFormat1 whether the vote must predate the log's switch to format 2
     */
    void run(
            Map<UUID, VoteEntries> shown,
            CheckpointCheck checkpointCheck,
            Optional<Checkpoint> own,
            boolean reliesOnFormat1)
            throws CannotVerifyException, InterruptedException {
        Checkpoint archived = checkpointCheck.checkpoint();
        SignedNote note =
                SignedNote.parse(new String(platform.readLog("checkpoint"), UTF_8))
                        .filter(read -> Checkpoint.in(read).isPresent())
                        .orElseThrow(() ->
                                new CannotVerifyException(
                                        "The platform's /log/checkpoint is no checkpoint."));
        Checkpoint live = Checkpoint.in(note).orElseThrow();
        checkKeys(note, checkpointCheck.keys());
        if (!live.origin().equals(archived.origin())) {
            findings.note(
                    "The log is now %s, as after a restore from a backup. If it has lost entries, download the archive again and compare the results.",
                    live.origin());
        }
        // A cache may have an older checkpoint than the archive.
        long size = Math.max(live.size(), archived.size());
        own.ifPresent(known ->
                findings.require(
                        known.size() <= size,
                        "The public log is stale: it has %d entries, and your checkpoint has %d.",
                        size,
                        known.size()));
        byte[] format2 = LogEntry.FORMAT_2.bytes();
        MerkleTree tree = new MerkleTree();
        Map<UUID, Integer> found = new HashMap<>();
        long first = shown.values().stream().mapToLong(VoteEntries::firstPosition).min().orElse(0);
        for (long index = 0; tree.size() < size; index++) {
            for (byte[] entry : read(Tile.of(Tile.ENTRIES, index, size))) {
                shown.forEach((id, entries) ->
                        LogEntry.about(id, entry)
                                .ifPresent(ours ->
                                        findings.require(
                                                entries.has(ours.hash())
                                                        && found.merge(id, 1, Integer::sum)
                                                                <= entries.count(),
                                                "Entry %d of the public log is about %s, and the archive leaves it out.",
                                                tree.size(),
                                                shown.size() == 1 ? "this vote" : id)));
                findings.require(
                        !(reliesOnFormat1 && tree.size() < first && Arrays.equals(entry, format2)),
                        "This vote has the first format, but the log had changed to the second before it.");
                tree.append(MerkleTree.leafHash(entry));
                own.ifPresent(known -> compare(tree, known, "your"));
                compare(tree, archived, "the archive's");
                compare(tree, live, "the newest");
            }
            if (index % PROGRESS_EVERY_TILES == PROGRESS_EVERY_TILES - 1) {
                findings.progress("  %,d of %,d entries", tree.size(), size);
            }
        }
        findings.note("All %,d entries of the public log were searched.", size);
    }

    /** A mirror of the log has the checkpoint and tiles, but may lack the keys. */
    private void checkKeys(SignedNote live, List<NoteKey> archived) throws InterruptedException {
        List<NoteKey> published;
        try {
            published = platform.readKeys();
        } catch (CannotVerifyException e) {
            findings.note("%s", String.valueOf(e.getMessage()));
            findings.cannotProve("that the archive's keys are the platform's");
            return;
        }
        findings.require(
                CheckpointCheck.signer(live, published).isPresent(),
                "The public log is not signed by a key that the platform publishes.");
        for (NoteKey key : archived) {
            findings.require(
                    published.stream()
                            .map(NoteKey::fingerprint)
                            .anyMatch(key.fingerprint()::equals),
                    "The archive has a key that the platform does not publish: %s",
                    key);
        }
    }

    private void compare(MerkleTree tree, Checkpoint checkpoint, String which) {
        if (tree.size() == checkpoint.size()) {
            findings.require(
                    Arrays.equals(tree.root(), checkpoint.rootHash()),
                    "The log has forked: its public entries are not those of %s checkpoint.",
                    which);
        }
    }

    private List<byte[]> read(Tile tile) throws CannotVerifyException, InterruptedException {
        byte[] bytes = platform.readLog("tile/" + tile.path());
        if (bytes.length != tile.width() * STORED_ENTRY_BYTES) {
            throw new CannotVerifyException(
                    "The tile " + tile.path() + " does not have " + tile.width() + " entries.");
        }
        return IntStream.range(0, tile.width())
                .mapToObj(n ->
                        Arrays.copyOfRange(
                                bytes, n * STORED_ENTRY_BYTES + 2, (n + 1) * STORED_ENTRY_BYTES))
                .toList();
    }
}
