package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes comma-separated values (RFC 4180) in UTF-8. Against formula injection, text that a
 * spreadsheet would evaluate is prefixed with an apostrophe.
 */
final class CsvWriter implements TableWriter {
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    // Spreadsheets calculate a cell that begins with one of these characters, also in full width.
    // Where a list separator is not a comma, they split the line at other places. So a cell can
    // also begin after a separator or a line break within the text, with any quotes before it.
    private static final Pattern FORMULA =
            Pattern.compile("(?<=^|[,;\\t\\r\\n])(?=\"*[=+\\-@\\t\\r\uFF1D\uFF0B\uFF0D\uFF20])");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n']|^\\s|\\s$");

    private final OutputStream output;
    private final StringBuilder line = new StringBuilder();

    CsvWriter(OutputStream output) throws IOException {
        this.output = output;
        output.write(BYTE_ORDER_MARK);
    }

    @Override
    public void row(@Nullable Object... cells) throws IOException {
        line.setLength(0);
        for (int i = 0; i < cells.length; i++) {
            if (i > 0) {
                line.append(',');
            }
            add(cells[i]);
        }
        output.write(line.append("\r\n").toString().getBytes(UTF_8));
    }

    @Override
    public void finish() throws IOException {
        output.flush();
    }

    private void add(@Nullable Object cell) {
        if (cell instanceof Number number) {
            line.append(number instanceof BigDecimal decimal ? decimal.toPlainString() : number);
        } else if (cell != null) {
            String text = cell.toString();
            if (isPlain(text)) {
                line.append(text);
            } else {
                add(FORMULA.matcher(text).replaceAll("'"));
            }
        }
    }

    /**
     * A fast check for texts like ids, hashes and times, which need no escaping. The regular
     * expressions take ten times as long.
     */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean joins = i > 0 && (c == '-' || c == ':' || c == '.');
            if (!joins && !(c < 128 && Character.isLetterOrDigit(c))) {
                return false;
            }
        }
        return true;
    }

    private void add(String text) {
        if (NEEDS_QUOTES.matcher(text).find()) {
            line.append('"').append(text.replace("\"", "\"\"")).append('"');
        } else {
            line.append(text);
        }
    }
}
