package com.rechain.dao.tally.cli;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the non-blank lines of a text file, and tracks the line number for errors. */
final class LineReader implements Closeable {
    /** Replaces bytes that cannot be decoded. No valid text contains this character. */
    private static final char UNDECODABLE = 0xffff;

    private static final char BYTE_ORDER_MARK = 0xfeff;
    private static final char NO_BREAK_SPACE = 0xa0;
    private static final char END_OF_DOS_FILE = 0x1a;
    private static final int MAX_QUOTED = 40;

    private final BufferedReader reader;
    private long number;

    LineReader(InputStream in, TallyOptions options) throws IOException, BadFileException {
        reader = new BufferedReader(decode(in, options));
    }

    /** The text of a file in UTF-8, in UTF-16, or in the encoding that the options name. */
    static Reader decode(InputStream file, TallyOptions options)
            throws IOException, BadFileException {
        InputStream in = new BufferedInputStream(file);
        in.mark(2);
        int first = in.read();
        int second = in.read();
        in.reset();
        boolean isBigEndian = first == 0 || (first == 0xfe && second == 0xff);
        boolean isLittleEndian = second == 0 || (first == 0xff && second == 0xfe);
        Charset found = isBigEndian ? UTF_16BE : isLittleEndian ? UTF_16LE : UTF_8;
        return new InputStreamReader(
                in,
                named(options)
                        .orElse(found)
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(UNDECODABLE)));
    }

    private static Optional<Charset> named(TallyOptions options) throws BadFileException {
        try {
            return options.text("--encoding").map(Charset::forName);
        } catch (IllegalArgumentException _) {
            throw BadFileException.at("--encoding", "A name such as windows-1252 is expected.");
        }
    }

    /** A line without the invisible characters that editors put around and between words. */
    static String plain(String line) {
        return line.replace(BYTE_ORDER_MARK, ' ')
                .replace(NO_BREAK_SPACE, ' ')
                .replace(END_OF_DOS_FILE, ' ')
                .strip();
    }

    /** The next line that is not blank; null at the end. */
    @Nullable String next() throws IOException, BadFileException {
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
            number++;
            if (line.indexOf(UNDECODABLE) >= 0) {
                throw fault(
                        "The text has another encoding. Save it as UTF-8, or name it: --encoding windows-1252.");
            }
            String plain = plain(line);
            if (!plain.isEmpty()) {
                return plain;
            }
        }
        return null;
    }

    /** The number of the line that was read last, from 1. */
    long number() {
        return number;
    }

    BadFileException fault(String message) {
        return BadFileException.at("line " + Math.max(1, number), message);
    }

    /** The fault of a value that is not what the format needs here. */
    BadFileException expected(String what, String found) {
        String shown = found.length() > MAX_QUOTED ? found.substring(0, MAX_QUOTED) + "..." : found;
        return fault(
                "%s is expected, not %s."
                        .formatted(
                                what, found.isEmpty() ? "the end of the line" : "'" + shown + "'"));
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
