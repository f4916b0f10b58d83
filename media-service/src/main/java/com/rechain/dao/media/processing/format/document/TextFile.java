package com.rechain.dao.media.processing.format.document;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Recognizes plain text: UTF-8, UTF-16 or a code page, without control characters. */
public final class TextFile {
    /** Tabs and line breaks, the DOS end-of-file mark, and the ISO 2022 escape. */
    private static final String ALLOWED_CONTROLS = "\t\n\u000b\f\r\u001a\u001b";

    private static final char BYTE_ORDER_MARK = 0xfeff;

    private TextFile() {}

    public static boolean isText(ByteBuffer file) {
        return file.limit() > 0
                && (isByteText(file)
                        || isUtf16(file.duplicate().order(ByteOrder.LITTLE_ENDIAN))
                        || isUtf16(file.duplicate().order(ByteOrder.BIG_ENDIAN)));
    }

    private static boolean isByteText(ByteBuffer file) {
        for (int at = 0; at < file.limit(); at++) {
            if (isControl(file.get(at) & 0xff)) {
                return false;
            }
        }
        return true;
    }

    /** Almost any bytes are valid UTF-16, so it must start with a BOM or with ASCII. */
    private static boolean isUtf16(ByteBuffer file) {
        return file.limit() % 2 == 0
                && (file.getChar(0) == BYTE_ORDER_MARK || file.getChar(0) < 0x80)
                && file.asCharBuffer().chars().noneMatch(TextFile::isControl);
    }

    private static boolean isControl(int character) {
        return character < ' ' && ALLOWED_CONTROLS.indexOf(character) < 0;
    }
}
