package com.rechain.dao.tally.verify.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.ArchiveFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.ZipFile;

/** Reads the files of a vote's or meeting's archive; throws {@link UnreadableException}. */
public final class Archive {
    private static final int PROGRESS_EVERY = 100_000;

    private static final int MAX_FILE_BYTES = 32 << 20;
    private static final int MAX_LINE_BYTES = 4 << 20;
    private static final int MAX_NESTED_MEGABYTES = 1_024;

    private final ArchiveContents contents;
    private final Findings findings;

    public Archive(ZipFile zip, Findings findings) {
        this(ArchiveContents.of(zip), findings);
    }

    /** An archive that was unpacked. */
    public Archive(Path folder, Findings findings) throws IOException {
        this(ArchiveContents.of(folder), findings);
    }

    private Archive(ArchiveContents contents, Findings findings) {
        this.contents = contents;
        this.findings = findings;
        contents.others()
                .forEach(name ->
                        findings.note("%s is no part of an archive, and is not checked.", name));
    }

    /** A file of the archive is missing, or does not have its format. */
    public static final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnreadableException(String place, Throwable cause) {
            super(place + " cannot be read: " + cause.getMessage(), cause);
        }
    }

    public boolean isOfMeeting() {
        return contents.isOfMeeting();
    }

    /** The ids of the votes whose archives are nested in this meeting's archive. */
    public Set<UUID> votes() {
        return contents.votes();
    }

    /** Reads the archive of one of the {@link #votes}. */
    public <T> T inVote(UUID proposalId, Function<Archive, T> reader) {
        String path = ArchiveFile.ofVote(proposalId);
        try {
            Path file = Files.createTempFile("vote-", ".zip");
            try (ZipFile zip =
                    new ZipFile(unpack(path, file).toFile(), StandardCharsets.ISO_8859_1)) {
                return reader.apply(new Archive(zip, findings));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UnreadableException(path, e);
        }
    }

    private Path unpack(String path, Path file) throws IOException {
        try (InputStream in = contents.open(path);
                OutputStream out = Files.newOutputStream(file)) {
            for (int megabytes = 0; megabytes <= MAX_NESTED_MEGABYTES; megabytes++) {
                byte[] part = in.readNBytes(1 << 20);
                if (part.length == 0) {
                    return file;
                }
                out.write(part);
            }
        }
        throw new IOException("it is larger than 1 GB");
    }

    public <T> T read(ArchiveFile file, Function<String, T> parser) {
        try (InputStream in = open(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES);
            if (in.read() >= 0) {
                throw new IOException("it is larger than 32 MB");
            }
            return parser.apply(new String(bytes, UTF_8));
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw new UnreadableException(file.path(), e);
        }
    }

    /** Lines end with a line feed. A carriage return is part of its line. */
    public void eachLine(ArchiveFile file, Consumer<String> reader) {
        long number = 1;
        try (InputStream in = open(file)) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            byte[] part = new byte[1 << 16];
            for (int length = in.read(part); length >= 0; length = in.read(part)) {
                int start = 0;
                for (int at = 0; at < length; at++) {
                    if (part[at] == '\n') {
                        line.write(part, start, at - start);
                        start = at + 1;
                        reader.accept(line.toString(UTF_8));
                        line.reset();
                        if (number++ % PROGRESS_EVERY == 0) {
                            findings.progress("  %s: %,d lines", file.path(), number - 1);
                        }
                    }
                }
                line.write(part, start, length - start);
                if (line.size() > MAX_LINE_BYTES) {
                    throw new IOException("it is longer than 4 MB");
                }
            }
            if (line.size() > 0) {
                reader.accept(line.toString(UTF_8));
            }
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw new UnreadableException(file.path() + ", line " + number + ",", e);
        }
    }

    /** Parses a JSON object, and reports a discrepancy unless it fits its {@link Forms schema}. */
    public JsonNode json(String form, String text) {
        return Forms.read(form, text, findings);
    }

    public boolean has(ArchiveFile file) {
        return contents.has(file);
    }

    InputStream open(ArchiveFile file) throws IOException {
        return contents.open(file.path());
    }
}
