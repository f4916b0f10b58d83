package com.rechain.dao.media.processing.format.structure;

import static com.rechain.dao.media.processing.format.structure.FileBytes.ascii;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Detects polyglots: files that are also valid as a second type, and that other programs would open
 * as such. Trailing data after a picture is allowed, because cameras append short videos and second
 * pictures.
 */
public final class PolyglotCheck {
    /** PDF readers accept a header anywhere in this many leading bytes. */
    private static final int FIRST_KILOBYTE = 1024;

    private static final int ZIP_END = 0x504b0506;
    private static final int ZIP_ENTRY = 0x504b0102;
    private static final int ZIP_END_LENGTH = 22;
    private static final int ZIP_COMMENT_LENGTH = 0xffff;

    private static final List<byte[]> SCRIPTS =
            List.of(ascii("<?php "), ascii("<?php\n"), ascii("<script"), ascii("<!doctype html"));

    private PolyglotCheck() {}

    /** Whether a picture is also a PDF, an archive, a program or a page with scripts. */
    public static boolean isPolyglot(ByteBuffer picture) {
        return hasPdf(picture) || isArchive(picture) || hasScript(picture);
    }

    /** Whether a file can be opened as a ZIP archive, and so as a program or an office document. */
    public static boolean isArchive(ByteBuffer file) {
        int earliest = Math.max(0, file.limit() - ZIP_END_LENGTH - ZIP_COMMENT_LENGTH);
        for (int at = file.limit() - ZIP_END_LENGTH; at >= earliest; at--) {
            if (file.get(at) == 'P' && file.getInt(at) == ZIP_END && hasEntries(file, at)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the central directory is where the end record says it is. */
    private static boolean hasEntries(ByteBuffer file, int end) {
        long length = Integer.reverseBytes(file.getInt(end + 12)) & 0xffffffffL;
        long first = end - length;
        return length == 0 || length > 4 && first >= 0 && file.getInt((int) first) == ZIP_ENTRY;
    }

    private static boolean hasPdf(ByteBuffer file) {
        byte[] start = ascii("%pdf-");
        for (int at = 0; at < Math.min(FIRST_KILOBYTE, file.limit()); at++) {
            if (isAtIgnoringCase(file, at, start)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasScript(ByteBuffer file) {
        for (int at = 0; at < file.limit() - 1; at++) {
            if (file.get(at) == '<') {
                int start = at;
                if (SCRIPTS.stream().anyMatch(script -> isAtIgnoringCase(file, start, script))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the lower-case text {@code lowerCase} is at this position, ignoring case. */
    private static boolean isAtIgnoringCase(ByteBuffer file, int at, byte[] lowerCase) {
        if (at + lowerCase.length > file.limit()) {
            return false;
        }
        for (int i = 0; i < lowerCase.length; i++) {
            if (Character.toLowerCase(file.get(at + i)) != lowerCase[i]) {
                return false;
            }
        }
        return true;
    }
}
