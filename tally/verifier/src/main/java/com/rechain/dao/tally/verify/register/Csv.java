package com.rechain.dao.tally.verify.register;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads CSV as spreadsheets save it, and writes CSV that is safe from formula injection. */
final class Csv {
    static final String SEPARATORS = "\t;,|";

    // A cell can also begin after another region's separator, with any quotes before it.
    private static final Pattern FORMULA =
            Pattern.compile("(?<=^|[,;\\t\\r\\n])(?=[\"\\s]*[=+\\-@\uFF1D\uFF0B\uFF0D\uFF20])");

    /** Blanks, and the wrappers that keep a spreadsheet from converting a value. */
    private static final Pattern WRAPPED =
            Pattern.compile("[\\s\\h]*+(?:=\"(.*)\"|'?+(.*?))[\\s\\h]*+", Pattern.DOTALL);

    private static final Pattern INVISIBLE = Pattern.compile("[\\x1A\\u200B\\u200E\\u200F\\uFEFF]");

    private Csv() {}

    /** A row that is not empty. */
    record Row(int line, List<String> cells, boolean hasUnclosedQuote) {
        String cell(int column) {
            return column >= 0 && column < cells.size() ? cells.get(column) : "";
        }
    }

    /** UTF-16 and UTF-8 are recognised. Any other file is taken for Windows-1252. */
    static String decode(byte[] file) {
        int firstZero =
                IntStream.range(0, Math.min(file.length, 200))
                        .filter(i -> file[i] == 0)
                        .findFirst()
                        .orElse(-1);
        if (file.length > 1 && (file[0] & 0xFE) == 0xFE) {
            return new String(file, file[0] == (byte) 0xFF ? UTF_16LE : UTF_16BE);
        }
        if (firstZero >= 0) {
            return new String(file, firstZero % 2 == 0 ? UTF_16BE : UTF_16LE);
        }
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(file)).toString();
        } catch (CharacterCodingException _) {
            return new String(file, Charset.forName("windows-1252"));
        }
    }

    /** Up to {@code most} rows. */
    static List<Row> rows(String file, char separator, int most) {
        String text = INVISIBLE.matcher(file).replaceAll("").replaceAll("\r+\n|\r", "\n") + "\n";
        List<Row> rows = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean isQuoted = false;
        int line = 1;
        int firstLine = 1;
        for (int at = 0; at < text.length() && rows.size() < most; at++) {
            char next = text.charAt(at);
            line += next == '\n' ? 1 : 0;
            if (next == '"' && isQuoted && text.charAt(at + 1) == '"') {
                cell.append(text.charAt(at++));
            } else if (next == '"' && (isQuoted || cell.toString().isBlank())) {
                isQuoted = !isQuoted;
            } else if (isQuoted || (next != separator && next != '\n')) {
                cell.append(next);
            } else {
                cells.add(plain(cell.toString()));
                cell.setLength(0);
                if (next == '\n') {
                    if (cells.stream().anyMatch(one -> !one.isEmpty())) {
                        rows.add(new Row(firstLine, List.copyOf(cells), false));
                    }
                    cells.clear();
                    firstLine = line;
                }
            }
        }
        if (isQuoted) {
            rows.add(new Row(firstLine, List.of(), true));
        }
        return rows;
    }

    static String line(String... cells) {
        return Stream.of(cells)
                .map(cell -> FORMULA.matcher(cell).replaceAll("'"))
                .map(cell ->
                        cell.matches("[\\w .-]*") ? cell : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(",", "", "\r\n"));
    }

    private static String plain(String cell) {
        Matcher parts = WRAPPED.matcher(cell);
        return parts.matches() ? Objects.requireNonNullElse(parts.group(1), parts.group(2)) : cell;
    }
}
