package com.rechain.dao.platform.text;

import com.ibm.icu.lang.UCharacter;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Optional;
import java.util.regex.Pattern;

/** Cleans text that users write before it is stored, and finds characters that are not allowed. */
public final class WrittenText {
    // Line breaks that word processors and PDF files use.
    private static final Pattern OTHER_LINE_BREAKS =
            Pattern.compile("[\\u000B\\u000C\\u0085\\u2028\\u2029]");
    // Invisible, although Unicode counts it as a symbol.
    private static final int EMPTY_BRAILLE = 0x2800;

    private WrittenText() {}

    /** {@code text} in the form in which it is stored. Cleaning it again changes nothing. */
    public static String clean(String text) {
        if (isPlainAscii(text)) {
            return text;
        }
        String lines = OTHER_LINE_BREAKS.matcher(text).replaceAll("\n");
        return Normalizer.normalize(
                InvisibleCharacters.drop(Normalizer.normalize(lines, Form.NFC)), Form.NFC);
    }

    /** Like {@link #clean}, and also trims white space. For texts of one line. */
    public static String cleanLine(String text) {
        String cleaned = clean(text);
        int start = 0;
        int end = cleaned.length();
        while (start < end && isSpace(cleaned.codePointAt(start))) {
            start += Character.charCount(cleaned.codePointAt(start));
        }
        while (start < end && isSpace(cleaned.codePointBefore(end))) {
            end -= Character.charCount(cleaned.codePointBefore(end));
        }
        return cleaned.substring(start, end);
    }

    /** Whether {@code text} has no visible character. */
    public static boolean showsNothing(String text) {
        return text.codePoints().allMatch(c -> isSpace(c) || InvisibleCharacters.isInvisible(c));
    }

    /**
     * Describes the first character that a cleaned text must not contain, with its position.
     *
     * @param lines whether line breaks and tabs are allowed
     */
    static Optional<String> flaw(String text, boolean lines) {
        int position = 1;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            String flaw = flaw(text.codePointAt(i), lines);
            if (!flaw.isEmpty()) {
                return Optional.of(
                        "Character %d (U+%04X) %s.".formatted(position, text.codePointAt(i), flaw));
            }
            position++;
        }
        return Optional.empty();
    }

    private static String flaw(int c, boolean lines) {
        if (c == '\n' || c == '\r' || c == '\t') {
            return lines ? "" : "is a line break or a tab, and this text has one line";
        }
        if (Character.isISOControl(c)) {
            return "is a control character";
        }
        if (InvisibleCharacters.forcesDirection(c)) {
            return "makes text read backwards";
        }
        return Character.getType(c) == Character.SURROGATE ? "is half a character" : "";
    }

    private static boolean isSpace(int c) {
        return c <= ' ' || c == EMPTY_BRAILLE || UCharacter.isUWhiteSpace(c);
    }

    /** Whether {@code text} is plain ASCII. Most texts are, and this is quick to check. */
    private static boolean isPlainAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x7F || (c < ' ' && c != '\n' && c != '\r' && c != '\t')) {
                return false;
            }
        }
        return true;
    }
}
