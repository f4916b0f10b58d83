package com.rechain.dao.media.processing.format.document;

import org.jspecify.annotations.Nullable;

/**
 * Reads the names in a PDF, such as {@code /JavaScript}, byte by byte. They may be disguised:
 * {@code /J#61vaScript} is the same name.
 */
final class PdfNames {
    private static final int LONGEST = 80;
    private static final String DELIMITERS = "\0\t\n\f\r ()<>[]{}/%";

    private final StringBuilder name = new StringBuilder();
    private boolean isInName;

    /** Consumes the next byte. Returns the PDF name that it completes, or null. */
    @Nullable String accept(byte next) {
        char character = (char) (next & 0xff);
        if (!isInName) {
            isInName = character == '/';
            return null;
        }
        if (DELIMITERS.indexOf(character) < 0) {
            name.append(character);
            isInName = name.length() <= LONGEST;
            if (!isInName) {
                name.setLength(0);
            }
            return null;
        }
        String ended = decodedName();
        name.setLength(0);
        isInName = character == '/';
        return ended;
    }

    boolean isInName() {
        return isInName;
    }

    private String decodedName() {
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            int code = name.charAt(i) == '#' && i + 2 < name.length() ? code(i + 1) : -1;
            plain.append(code < 0 ? name.charAt(i) : (char) code);
            i += code < 0 ? 0 : 2;
        }
        return plain.toString();
    }

    private int code(int at) {
        int high = Character.digit(name.charAt(at), 16);
        int low = Character.digit(name.charAt(at + 1), 16);
        return high < 0 || low < 0 ? -1 : high * 16 + low;
    }
}
