package com.rechain.dao.tally.verify.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.record.ArchiveFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.time.DateTimeException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the files of an archive. Whatever cannot be read is an {@link UnreadableException}. */
public final class Archive {
    private static final int PROGRESS_EVERY = 100_000;

    private final ZipFile zip;
    private final Findings findings;

    public Archive(ZipFile zip, Findings findings) {
        this.zip = zip;
        this.findings = findings;
    }

    /** A file of the archive is missing, or does not have its format. */
    public static final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnreadableException(String place, Throwable cause) {
            super(place + " cannot be read: " + cause.getMessage(), cause);
        }
    }

    <T> T read(ArchiveFile file, Function<String, T> parser) {
        try (InputStream in = open(file)) {
            return parser.apply(new String(in.readAllBytes(), UTF_8));
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw new UnreadableException(file.path(), e);
        }
    }

    void eachLine(ArchiveFile file, Consumer<String> reader) {
        long number = 1;
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(open(file), UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reader.accept(line);
                if (number++ % PROGRESS_EVERY == 0) {
                    findings.progress("  %s: %,d lines", file.path(), number - 1);
                }
            }
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw new UnreadableException(file.path() + ", line " + number + ",", e);
        }
    }

    InputStream open(ArchiveFile file) throws IOException {
        ZipEntry entry = zip.getEntry(file.path());
        if (entry == null) {
            throw new IOException("the archive has no such file");
        }
        return zip.getInputStream(entry);
    }
}
