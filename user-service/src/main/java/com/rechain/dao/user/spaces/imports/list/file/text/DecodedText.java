package com.rechain.dao.user.spaces.imports.list.file.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.ListFiles;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The decoded text of an uploaded file. A byte-order mark determines the encoding and is removed.
 * Without one, the text is UTF-8 if it is valid as such, otherwise in a legacy code page.
 *
 * @param isGuessed whether it was read by {@link CodePages#guess}
 */
record DecodedText(String text, boolean isGuessed) {
    // Clients often declare these without checking the file.
    private static final Set<Charset> UNCHECKED =
            Set.of(UTF_8, US_ASCII, ISO_8859_1, CodePages.WINDOWS_1252);

    /**
     * Decodes {@code file}.
     *
     * @param declared the charset that the request names, if any
     */
    static DecodedText of(byte[] file, @Nullable Charset declared) {
        if (ListFiles.startsWith(file, 0xEF, 0xBB, 0xBF)) {
            return decode(file, UTF_8);
        }
        if (ListFiles.startsWith(file, 0xFF, 0xFE)) {
            return decode(file, UTF_16LE);
        }
        if (ListFiles.startsWith(file, 0xFE, 0xFF)) {
            return decode(file, UTF_16BE);
        }
        // Detect UTF-16 without a mark: every other byte of ASCII characters is 0.
        int[] zeros =
                IntStream.range(0, Math.min(file.length, 200)).filter(i -> file[i] == 0).toArray();
        if (zeros.length > 2) {
            return decode(file, zeros[0] % 2 == 0 ? UTF_16BE : UTF_16LE);
        }
        if (declared != null && !UNCHECKED.contains(declared)) {
            return decode(file, declared);
        }
        Utf8Check check = Utf8Check.of(file);
        boolean isNamed = CodePages.WINDOWS_1252.equals(declared);
        return check.line() == 0 || (check.isMostlyValid() && !isNamed)
                ? decode(file, UTF_8)
                : new DecodedText(CodePages.guess(file), !isNamed);
    }

    private static DecodedText decode(byte[] file, Charset charset) {
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(file)).toString();
            int marks = 0;
            // Concatenated files may have two byte-order marks.
            while (marks < text.length() && text.charAt(marks) == '\uFEFF') {
                marks++;
            }
            return new DecodedText(text.substring(marks), false);
        } catch (CharacterCodingException _) {
            String place = charset.equals(UTF_8) ? " in line " + Utf8Check.of(file).line() : "";
            throw ListFileErrors.unreadable(
                    "encoding",
                    "The text is not %s%s. Save the file as CSV UTF-8 and send it again."
                            .formatted(charset.name(), place));
        }
    }
}
