package com.rechain.dao.voting.counting.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.MerkleProofs;
import com.rechain.dao.tally.log.MultiProof;
import com.rechain.dao.tally.log.Subtrees;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.voting.counting.archive.ArchiveRows.Line;
import com.rechain.dao.voting.log.LogReads;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the ZIP of a vote or a meeting, with its proofs from the log. Each page is a separate
 * query, so that a slow client does not hold a database connection.
 */
public final class ArchiveZip {

    private final UUID id;
    private final VoteArchives.ArchiveCheckpoint anchor;
    private final ReplicaReads reads;
    private final LogReads log;
    private final ZipOutputStream zip;
    private final Writer out;

    /** {@code id} is the id of the vote or the meeting. */
    ArchiveZip(
            UUID id,
            VoteArchives.ArchiveCheckpoint anchor,
            ReplicaReads reads,
            LogReads log,
            OutputStream output) {
        this.id = id;
        this.anchor = anchor;
        this.reads = reads;
        this.log = log;
        zip = new ZipOutputStream(new BufferedOutputStream(output, 1 << 16));
        zip.setLevel(Deflater.BEST_SPEED);
        out = new BufferedWriter(new OutputStreamWriter(zip, UTF_8));
    }

    /** Begins a vote's archive nested in this one. Finish it before beginning the next file. */
    public ArchiveZip nested(UUID proposalId) throws IOException {
        begin(ArchiveFile.ofVote(proposalId));
        return new ArchiveZip(
                proposalId,
                anchor,
                reads,
                log,
                new BufferedOutputStream(zip) {
                    @Override
                    public void close() throws IOException {
                        flush();
                    }
                });
    }

    /** Writes the ZIP directory. A failed archive lacks it, so it cannot pass for complete. */
    public void finish() throws IOException {
        out.close();
    }

    <T> T read(SqlFunction<Connection, T> query) {
        return reads.read(anchor.requiredMicros(), query).value();
    }

    /** Appends the lines of all pages to the current file. */
    <K> void writeLines(K beforeAll, Pages<K> pages) {
        writeLines(beforeAll, ArchiveRows.PAGE, pages);
    }

    <K> void writeLines(K beforeAll, int pageSize, Pages<K> pages) {
        forEachLine(beforeAll, pageSize, pages, line -> println(line.text()));
    }

    /** Writes the files about the public log; returns the records other than ballot labels. */
    public List<String> writeLog() throws IOException {
        file(
                ArchiveFile.KEYS,
                log.keys().stream().map(key -> key.key() + "\n").collect(Collectors.joining()));
        file(ArchiveFile.CHECKPOINT, anchor.checkpoint().note().toString());
        long size = anchor.checkpoint().size();
        Subtrees tree = log.tree(size);
        file(ArchiveFile.CONSISTENCY, "old " + anchor.since() + "\n");
        MerkleProofs.consistency(tree, anchor.since(), size).forEach(this::println);

        Map<String, String> records = new HashMap<>();
        forEachLine("", ArchiveRows::records, line -> records.put(line.key(), line.text()));
        List<String> logged = new ArrayList<>();
        LongStream.Builder positions = LongStream.builder();
        LongStream.Builder hashes = LongStream.builder();
        begin(ArchiveFile.ENTRIES);
        forEachLine(
                -1L,
                (connection, _, after) -> ArchiveRows.entries(connection, id, after, size),
                entry -> {
                    println(entry.key() + " " + entry.text());
                    positions.add(entry.key());
                    hashes.add(hashPrefix(entry.text()));
                    Optional.ofNullable(records.get(entry.text())).ifPresent(logged::add);
                });
        begin(ArchiveFile.INCLUSION);
        MultiProof.write(tree, size, positions.build().toArray(), this::println);
        begin(ArchiveFile.RECORDS);
        logged.forEach(this::println);
        long[] inLog = hashes.build().sorted().toArray();
        forEachLine(
                ArchiveRows.Revision.BEFORE_ALL,
                ArchiveRows::labels,
                label -> {
                    if (Arrays.binarySearch(inLog, hashPrefix(Sha256.hex(label.text()))) >= 0) {
                        println(label.text());
                    }
                });
        return logged;
    }

    /** The first 64 bits of a hash, so that a million hashes take little memory. */
    private static long hashPrefix(String hash) {
        return HexFormat.fromHexDigitsToLong(hash, 0, 16);
    }

    interface Pages<K> {
        List<Line<K>> after(Connection connection, UUID proposalId, K key) throws SQLException;
    }

    private <K> void forEachLine(K beforeAll, Pages<K> pages, Consumer<Line<K>> reader) {
        forEachLine(beforeAll, ArchiveRows.PAGE, pages, reader);
    }

    private <K> void forEachLine(
            K beforeAll, int pageSize, Pages<K> pages, Consumer<Line<K>> reader) {
        List<Line<K>> page = List.of();
        do {
            K after = page.isEmpty() ? beforeAll : page.getLast().key();
            page = read(connection -> pages.after(connection, id, after));
            page.forEach(reader);
        } while (page.size() == pageSize);
    }

    public void file(ArchiveFile file, String text) throws IOException {
        begin(file);
        out.write(text);
    }

    /** Begins a new file, and returns the stream for its bytes. */
    OutputStream begin(ArchiveFile file) throws IOException {
        begin(file.path());
        return zip;
    }

    private void begin(String path) throws IOException {
        out.flush();
        zip.putNextEntry(new ZipEntry(path));
    }

    private void println(byte[] hash) {
        println(Base64.getEncoder().encodeToString(hash));
    }

    private void println(String line) {
        try {
            out.append(line).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
