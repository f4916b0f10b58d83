package com.rechain.dao.tally.secret.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.secret.group.BrokenException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads and writes old-style tar, without the final empty blocks that break belenios-tool. */
final class Tar {
    private static final int BLOCK = 512;
    private static final int MAX_FILE_BYTES = 64 << 20;

    private Tar() {}

    record File(String name, String text) {}

    /** belenios-tool requires the timestamp of the archive as the time of each file. */
    static void write(File file, long timestamp, OutputStream out) throws IOException {
        byte[] content = file.text.getBytes(UTF_8);
        byte[] header = new byte[BLOCK];
        put(header, 0, file.name);
        put(
                header,
                100,
                "0000644\0"
                        + "0000000\0".repeat(2)
                        + "%011o\0%011o\0".formatted(content.length, timestamp)
                        + " ".repeat(8)
                        + "0");
        put(header, 148, "%06o\0".formatted(IntStream.range(0, BLOCK).map(i -> header[i]).sum()));
        out.write(header);
        out.write(content);
        out.write(new byte[Math.floorMod(-content.length, BLOCK)]);
    }

    /** Reads the next file; empty at the end of the archive. */
    static Optional<File> read(InputStream in) throws IOException {
        String header = new String(in.readNBytes(BLOCK), US_ASCII);
        if (header.isEmpty() || header.charAt(0) == 0) {
            return Optional.empty();
        }
        BrokenException.unless(
                header.length() == BLOCK && header.substring(124, 135).matches("[0-7]{11}"),
                "the public data are no tar file, or are cut off");
        long size = Long.parseLong(header, 124, 135, 8);
        BrokenException.unless(
                size <= MAX_FILE_BYTES, "a file of the public data is larger than 64 MB");
        byte[] content = in.readNBytes((int) size);
        int padding = Math.floorMod(-size, BLOCK);
        BrokenException.unless(
                content.length == size && in.readNBytes(padding).length == padding,
                "the public data are cut off");
        return Optional.of(
                new File(header.substring(0, 100).replace("\0", ""), new String(content, UTF_8)));
    }

    private static void put(byte[] header, int at, String text) {
        System.arraycopy(text.getBytes(US_ASCII), 0, header, at, text.length());
    }
}
