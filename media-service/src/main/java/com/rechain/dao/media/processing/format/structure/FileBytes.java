package com.rechain.dao.media.processing.format.structure;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Matches the signatures and keywords of file formats. */
public final class FileBytes {
    private FileBytes() {}

    public static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Whether the file has these bytes at the absolute position {@code at}. */
    public static boolean isAt(ByteBuffer file, int at, byte[] expected) {
        return at + expected.length <= file.limit()
                && file.get(at) == expected[0]
                && file.slice(at, expected.length).equals(ByteBuffer.wrap(expected));
    }
}
