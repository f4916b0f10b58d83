package com.rechain.dao.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a backup as a stream. {@link #finish} appends the checksums of all entries; a restore
 * rejects a backup without them.
 */
public final class ArchiveWriter {
    static final String CHECKSUMS = "checksums.txt";

    // Shrinks text to a fifth. A higher level would be slower than reading the databases.
    private static final int FAST_LEVEL = 3;

    private final ZipOutputStream zip;
    private final StringBuilder checksums = new StringBuilder();

    public ArchiveWriter(OutputStream out, Manifest manifest) throws IOException {
        this.zip = new ZipOutputStream(out, UTF_8);
        write(Manifest.NAME, FAST_LEVEL, entry -> entry.write(manifest.write()));
    }

    /** Writes the content of an entry. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    public void writeText(String name, Content content) throws IOException {
        write(name, FAST_LEVEL, content);
    }

    /** Writes an entry without compression, for content that is compressed already. */
    public void writeStored(String name, Content content) throws IOException {
        write(name, Deflater.NO_COMPRESSION, content);
    }

    public void finish() throws IOException {
        zip.setLevel(FAST_LEVEL);
        zip.putNextEntry(new ZipEntry(CHECKSUMS));
        zip.write(checksums.toString().getBytes(UTF_8));
        zip.closeEntry();
        zip.finish();
    }

    private void write(String name, int level, Content content) throws IOException {
        MessageDigest digest = Checksum.sha256();
        zip.setLevel(level);
        zip.putNextEntry(new ZipEntry(name));
        content.writeTo(new DigestOutputStream(new UnclosableOutput(zip), digest));
        zip.closeEntry();
        checksums.append(Checksum.line(digest.digest(), name));
    }

    /** Closing an entry must not close the archive. */
    private static final class UnclosableOutput extends FilterOutputStream {
        UnclosableOutput(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() {}
    }
}
