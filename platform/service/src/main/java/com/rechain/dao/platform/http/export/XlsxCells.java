package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the cells of an Excel (XLSX) worksheet as XML. */
final class XlsxCells {
    /** The most characters that a cell can have. */
    static final int LONGEST_TEXT = 32_767;

    // Spreadsheets keep 15 digits of a number. Longer ones are written as text, so that none is
    // lost.
    private static final int MAX_DIGITS = 15;

    // Text such as _x0041_, which spreadsheets would decode (as "A") unless it is escaped.
    private static final Pattern ESCAPE = Pattern.compile("_(?=x[0-9A-Fa-f]{4}_)");
    private static final char UNREADABLE = '\uFFFD';

    // Spreadsheets store a date as the number of days since this instant.
    private static final Instant DAY_ZERO = Instant.parse("1899-12-30T00:00:00Z");
    private static final BigDecimal MILLIS_PER_DAY =
            BigDecimal.valueOf(Duration.ofDays(1).toMillis());

    private final StringBuilder xml = new StringBuilder();

    byte[] row(@Nullable Object[] values) {
        xml.setLength(0);
        xml.append("<row>");
        for (Object value : values) {
            appendCell(value);
        }
        return xml.append("</row>").toString().getBytes(UTF_8);
    }

    private void appendCell(@Nullable Object value) {
        if (value == null) {
            xml.append("<c/>");
            return;
        }
        if (value instanceof Instant instant) {
            xml.append("<c s=\"1\"><v>").append(days(instant)).append("</v></c>");
            return;
        }
        String text = text(value);
        if (value instanceof Number && text.length() <= MAX_DIGITS) {
            xml.append("<c><v>").append(text).append("</v></c>");
            return;
        }
        xml.append("<c t=\"inlineStr\"><is><t xml:space=\"preserve\">");
        escape(ESCAPE.matcher(shortened(text)).replaceAll("_x005F_"));
        xml.append("</t></is></c>");
    }

    /** A value as text. For a date, a placeholder of the displayed length, for measuring. */
    static String text(Object value) {
        return switch (value) {
            case BigDecimal decimal -> decimal.toPlainString();
            case Instant _ -> "yyyy-mm-dd hh:mm:ss UTC";
            default -> value.toString();
        };
    }

    private static String days(Instant instant) {
        return BigDecimal.valueOf(Duration.between(DAY_ZERO, instant).toMillis())
                .divide(MILLIS_PER_DAY, 10, RoundingMode.HALF_UP)
                .toPlainString();
    }

    /** Truncates a long text, because a spreadsheet would refuse the whole file. */
    private static String shortened(String text) {
        if (text.length() <= LONGEST_TEXT) {
            return text;
        }
        int end = LONGEST_TEXT - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end)
                + "…";
    }

    private void escape(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            int c = text.codePointAt(i);
            switch (c) {
                case '&' -> xml.append("&amp;");
                case '<' -> xml.append("&lt;");
                case '>' -> xml.append("&gt;");
                case '\t', '\n' -> xml.append((char) c);
                default -> appendCharacter(c);
            }
        }
    }

    /** Adds a character, or its escape if XML cannot contain it. */
    private void appendCharacter(int c) {
        if (c < ' ') {
            xml.append("_x%04X_".formatted(c));
        } else if (Character.getType(c) == Character.SURROGATE || c == 0xFFFE || c == 0xFFFF) {
            xml.append(UNREADABLE);
        } else {
            xml.appendCodePoint(c);
        }
    }
}
