package com.rechain.dao.voting.counting.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.log.MerkleProofs;
import com.rechain.dao.tally.log.MultiProof;
import com.rechain.dao.tally.log.Subtrees;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.voting.counting.archive.ArchiveRows.Line;
import com.rechain.dao.voting.log.LogReads;
import com.rechain.dao.voting.secret.election.PublicDataFile;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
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
 * Writes one archive. It reads with a query for each page, so that a slow client does not keep a
 * connection to the database. It checks nothing: that is the verifier's work.
 */
final class ArchiveWriter {
    private final VoteArchives.Content content;
    private final UUID proposalId;
    private final ReplicaReads reads;
    private final LogReads log;
    private final ZipOutputStream zip;
    private final Writer out;

    ArchiveWriter(
            VoteArchives.Content content, ReplicaReads reads, LogReads log, OutputStream output) {
        this.content = content;
        this.reads = reads;
        this.log = log;
        proposalId = content.box().proposalId();
        zip = new ZipOutputStream(new BufferedOutputStream(output, 1 << 16));
        zip.setLevel(Deflater.BEST_SPEED);
        out = new BufferedWriter(new OutputStreamWriter(zip, UTF_8));
    }

    /** After a failure the archive has no directory, so no program takes it for whole. */
    void write() throws IOException {
        file(ArchiveFile.VOTE, content.vote());
        file(ArchiveFile.RESULT, content.result());
        file(
                ArchiveFile.KEYS,
                log.keys().stream().map(key -> key.key() + "\n").collect(Collectors.joining()));
        file(ArchiveFile.CHECKPOINT, content.checkpoint().note().toString());
        List<String> records = writeLog();
        writePage(records);
        begin(ArchiveFile.ELECTORATE);
        each(Ids.BEFORE_ALL, ArchiveRows::members, line -> println(line.text()));
        each(Ids.BEFORE_ALL, ArchiveRows::invitees, line -> println(line.text()));
        begin(ArchiveFile.FLOWS);
        each(-1, ArchiveRows::flows, line -> println(line.text()));
        begin(ArchiveFile.BALLOTS);
        each(Ids.BEFORE_ALL, ArchiveRows::ballots, line -> println(line.text()));
        if (content.box().rules().isSecret()) {
            writeElection();
        }
        out.close();
    }

    private void writeElection() throws IOException {
        begin(ArchiveFile.REPLACED);
        each(ArchiveRows.Revision.BEFORE_ALL, ArchiveRows::replaced, line -> println(line.text()));
        begin(ArchiveFile.CREDENTIALS);
        each(Ids.BEFORE_ALL, ArchiveRows::credentials, line -> println(line.text()));
        begin(ArchiveFile.PUBLIC_DATA);
        new PublicDataFile(
                        content.box(),
                        read(connection -> SecretElectionRows.find(connection, proposalId))
                                .orElseThrow(),
                        this::read)
                .write(zip);
    }

    private <T> T read(SqlFunction<Connection, T> query) {
        return reads.read(content.fresh(), query).value();
    }

    /** A vote whose totals are still encrypted has no result to show. */
    private void writePage(List<String> records) throws IOException {
        JsonNode vote = StrictJson.parse(content.vote()).orElseThrow();
        JsonNode result = StrictJson.parse(content.result()).orElseThrow();
        if (result.has("outcome")) {
            int decimals =
                    records.stream()
                            .mapToInt(record ->
                                    StrictJson.parse(record)
                                            .orElseThrow()
                                            .path("weightDecimals")
                                            .asInt())
                            .max()
                            .orElse(0);
            file(
                    ArchiveFile.PAGE,
                    ArchivePage.of(
                            vote.path("title").asText(),
                            vote.path("body").asText(),
                            result,
                            decimals));
        }
    }

    /** Returns the records other than labels. */
    private List<String> writeLog() throws IOException {
        long size = content.checkpoint().size();
        Subtrees tree = log.tree(size);
        file(ArchiveFile.CONSISTENCY, "old " + content.since() + "\n");
        MerkleProofs.consistency(tree, content.since(), size).forEach(this::println);

        Map<String, String> records = new HashMap<>();
        each("", ArchiveRows::records, line -> records.put(line.key(), line.text()));
        List<String> logged = new ArrayList<>();
        LongStream.Builder positions = LongStream.builder();
        LongStream.Builder hashes = LongStream.builder();
        begin(ArchiveFile.ENTRIES);
        each(
                -1L,
                (connection, id, after) -> ArchiveRows.entries(connection, id, after, size),
                entry -> {
                    println(entry.key() + " " + entry.text());
                    positions.add(entry.key());
                    hashes.add(startOf(entry.text()));
                    Optional.ofNullable(records.get(entry.text())).ifPresent(logged::add);
                });
        begin(ArchiveFile.INCLUSION);
        MultiProof.write(tree, size, positions.build().toArray(), this::println);
        begin(ArchiveFile.RECORDS);
        logged.forEach(this::println);
        long[] inLog = hashes.build().sorted().toArray();
        each(
                ArchiveRows.Revision.BEFORE_ALL,
                ArchiveRows::labels,
                label -> {
                    if (Arrays.binarySearch(inLog, startOf(Sha256.hex(label.text()))) >= 0) {
                        println(label.text());
                    }
                });
        return logged;
    }

    /** The first 64 bits of a hash, so that those of a million ballots take little memory. */
    private static long startOf(String hash) {
        return HexFormat.fromHexDigitsToLong(hash, 0, 16);
    }

    private interface Pages<K> {
        List<Line<K>> after(Connection connection, UUID proposalId, K key) throws SQLException;
    }

    private <K> void each(K beforeAll, Pages<K> pages, Consumer<Line<K>> reader) {
        List<Line<K>> page = List.of();
        do {
            K after = page.isEmpty() ? beforeAll : page.getLast().key();
            page = read(connection -> pages.after(connection, proposalId, after));
            page.forEach(reader);
        } while (page.size() == ArchiveRows.PAGE);
    }

    private void file(ArchiveFile file, String text) throws IOException {
        begin(file);
        out.write(text);
    }

    private void begin(ArchiveFile file) throws IOException {
        out.flush();
        zip.putNextEntry(new ZipEntry(file.path()));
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
