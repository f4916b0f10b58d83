package com.rechain.dao.gateway.content.site.brand;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.util.regex.Pattern;

/**
 * Reads text as editors save it: in UTF-8 or UTF-16, with a byte-order mark or without, and with
 * the line ends of any system.
 */
final class TextFile {
    private static final Pattern LINE_ENDS = Pattern.compile("\r\n?");
    private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("^\uFEFF+");

    private TextFile() {}

    /**
     * The text of {@code file}, with plain line ends.
     *
     * @throws UnusableFileException if it has another encoding, or is not text
     */
    static String read(String name, byte[] file) {
        Charset charset = charset(file);
        ByteBuffer in = ByteBuffer.wrap(file);
        CharBuffer out = CharBuffer.allocate(file.length);
        CoderResult result =
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .onUnmappableCharacter(CodingErrorAction.REPORT)
                        .decode(in, out, true);
        String text =
                LINE_ENDS
                        .matcher(BYTE_ORDER_MARKS.matcher(out.flip()).replaceFirst(""))
                        .replaceAll("\n");
        int firstInvalidIndex = result.isError() ? text.length() : text.indexOf('\0');
        if (firstInvalidIndex >= 0) {
            long line =
                    text.substring(0, firstInvalidIndex).chars().filter(c -> c == '\n').count() + 1;
            throw new UnusableFileException(
                    name,
                    "line %d is not text in %s. Save the file as plain text with the encoding UTF-8"
                            .formatted(line, charset.name()));
        }
        return text;
    }

    private static Charset charset(byte[] file) {
        if (file.length < 2) {
            return UTF_8;
        }
        int firstTwo = Byte.toUnsignedInt(file[0]) << 8 | Byte.toUnsignedInt(file[1]);
        // Without a byte-order mark, a zero byte in the first letter indicates UTF-16.
        if (firstTwo == 0xFFFE || (file[0] != 0 && file[1] == 0)) {
            return UTF_16LE;
        }
        boolean isBigEndian = firstTwo == 0xFEFF || (file[0] == 0 && file[1] != 0);
        return isBigEndian ? UTF_16BE : UTF_8;
    }
}
