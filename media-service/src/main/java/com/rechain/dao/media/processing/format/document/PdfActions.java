package com.rechain.dao.media.processing.format.document;

import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import org.jspecify.annotations.Nullable;

/**
 * Scans a PDF byte by byte, and refuses scripts, launch actions and attached programs. The same
 * words inside a string, such as a link or a title, are ignored.
 */
final class PdfActions {
    private static final int OBJECT = 'o' << 16 | 'b' << 8 | 'j';
    private static final int MAX_FILE_NAME = 300;

    private final PdfNames names = new PdfNames();
    private final StringBuilder text = new StringBuilder();
    private boolean isInString;
    private int lastBytes;

    /** The previous PDF name; empty at the start of an object, which may be a bare name. */
    private String key = "";

    private boolean hasAttachment;
    private boolean hasExecutableName;

    /** Consumes the next byte. Returns the PDF name that it completes, or null. */
    @Nullable String accept(byte next) {
        lastBytes = (lastBytes << 8 | (next & 0xff)) & 0xffffff;
        if (lastBytes == OBJECT && (isInString || !names.isInName())) {
            key = "";
            isInString = false;
        } else if (key.isEmpty() && next == '<' && !names.isInName()) {
            key = "<";
        }
        if (isInString) {
            acceptInString((char) (next & 0xff));
            return null;
        }
        String name = names.accept(next);
        if (name != null) {
            check(name);
            key = name;
        }
        if (next == '(') {
            isInString = true;
            text.setLength(0);
        }
        return name;
    }

    /**
     * A bracket in a comment or a stream does not open a real string, so a string is assumed to end
     * at the end of its line or at the start of an object.
     */
    private void acceptInString(char next) {
        isInString = next != ')' && next != '\n' && next != '\r';
        if (next == ')' && (key.equals("F") || key.equals("UF")) && ExecutableNames.isName(text)) {
            hasExecutableName = true;
            refuseIf(hasAttachment);
        } else if (next != 0 && text.length() < MAX_FILE_NAME) {
            text.append(next);
        }
    }

    private void check(String name) {
        boolean isAction = key.equals("S") || key.isEmpty();
        refuseIf(isAction && (name.equals("JavaScript") || name.equals("Launch")));
        refuseIf(key.equals("Subtype") && name.equals("RichMedia"));
        hasAttachment |= name.equals("EmbeddedFile");
        refuseIf(hasAttachment && hasExecutableName);
    }

    private static void refuseIf(boolean isActive) {
        if (isActive) {
            throw new BadFileException(Flaw.ACTIVE_CONTENT);
        }
    }
}
