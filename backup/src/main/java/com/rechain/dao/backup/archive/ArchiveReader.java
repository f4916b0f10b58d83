package com.rechain.dao.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.backup.BackupException;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** Reads a backup's ZIP file as a stream, and verifies its checksums on every read. */
public final class ArchiveReader {
    private static final String INCOMPLETE =
            "The backup is not complete: it was cut off or changed. Use another one.";

    private final Source source;
    private @Nullable String previousPassChecksums;

    public ArchiveReader(Source source) {
        this.source = source;
    }

    /** Opens the file of the backup. Called once for each pass. */
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;
    }

    /** Receives each entry of the archive, in order. */
    @FunctionalInterface
    public interface ArchiveEntryHandler {
        void handle(String name, InputStream content) throws IOException;
    }

    /**
     * Reads the whole backup, and passes on all entries except the manifest and the checksums. The
     * entries are verified only once this method returns.
     *
     * @throws BackupException if the backup is damaged, incomplete, from a later version, or has
     *     changed since the previous pass
     */
    public Manifest read(ArchiveEntryHandler entries) throws IOException {
        StringBuilder computed = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(source.open(), UTF_8)) {
            ZipEntry first = zip.getNextEntry();
            if (first == null || !first.getName().equals(Manifest.NAME)) {
                throw new BackupException("This file is not a backup of REChain DAO.");
            }
            byte[] json = zip.readAllBytes();
            Manifest manifest = Manifest.read(json);
            computed.append(Checksum.line(Checksum.sha256().digest(json), Manifest.NAME));
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(ArchiveWriter.CHECKSUMS)) {
                    verifyChecksums(computed.toString(), new String(zip.readAllBytes(), UTF_8));
                    return manifest;
                }
                computed.append(
                        Checksum.line(readEntry(entry.getName(), zip, entries), entry.getName()));
            }
            throw new BackupException(INCOMPLETE);
        } catch (EOFException | ZipException e) {
            throw new BackupException(INCOMPLETE, e);
        }
    }

    private void verifyChecksums(String computed, String written) {
        if (!computed.equals(written)
                || (previousPassChecksums != null && !computed.equals(previousPassChecksums))) {
            throw new BackupException(INCOMPLETE);
        }
        previousPassChecksums = computed;
    }

    /** Passes an entry to {@code entries}, and returns its checksum. */
    private static byte[] readEntry(String name, InputStream zip, ArchiveEntryHandler entries)
            throws IOException {
        MessageDigest digest = Checksum.sha256();
        InputStream content = new UnclosableInput(new DigestInputStream(zip, digest));
        entries.handle(name, content);
        content.transferTo(OutputStream.nullOutputStream());
        return digest.digest();
    }

    /** Closing an entry must not close the archive. */
    private static final class UnclosableInput extends FilterInputStream {
        UnclosableInput(InputStream in) {
            super(in);
        }

        @Override
        public void close() {}
    }
}
