package com.rechain.dao.test.statement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Splits, formats and compares SQL texts. */
final class StatementText {
    private StatementText() {}

    /** The first statement in {@code sql}: the driver sends a batch of updates as one text. */
    private static String first(String sql) {
        for (int i = 0; i < sql.length(); i++) {
            if (sql.charAt(i) == ';') {
                return sql.substring(0, i);
            }
            i = isQuote(sql, i) ? endOfText(sql, i) : i;
        }
        return sql;
    }

    static List<String> all(@Nullable String sql) {
        List<String> statements = new ArrayList<>();
        for (String rest = sql == null ? "" : sql; !rest.isBlank(); ) {
            String first = first(rest);
            statements.add(first);
            rest = rest.substring(Math.min(rest.length(), first.length() + 1));
        }
        return statements;
    }

    /**
     * The statement on one line. Line breaks in string literals are escaped; other white space is
     * only layout.
     */
    static String line(String sql) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < sql.length(); i++) {
            if (isQuote(sql, i)) {
                int end = endOfText(sql, i);
                line.append(sql.substring(i, end + 1).replace("\n", "\\n").replace("\r", "\\r"));
                i = end;
            } else if (!Character.isWhitespace(sql.charAt(i))) {
                line.append(sql.charAt(i));
            } else if (!line.isEmpty() && line.charAt(line.length() - 1) != ' ') {
                line.append(' ');
            }
        }
        return line.toString().strip();
    }

    /**
     * The shape of a statement. Statements that differ only in values, or in the number of rows or
     * keys, have the same shape.
     */
    static String shape(String sql) {
        String shape = withoutValues(line(sql)).replace(",?", ", ?").replace("),(", "), (");
        shape = collapse(collapse(shape, "?, ?", "?"), "(?), (?)", "(?)");
        return Arrays.stream(shape.split(" OR ")).distinct().collect(Collectors.joining(" OR "));
    }

    private static String withoutValues(String sql) {
        StringBuilder shape = new StringBuilder();
        for (int i = 0; i < sql.length(); i++) {
            char c = sql.charAt(i);
            boolean inWord = i > 0 && Character.isJavaIdentifierPart(sql.charAt(i - 1));
            if (isQuote(sql, i) || Character.isDigit(c) && !inWord) {
                i = isQuote(sql, i) ? endOfText(sql, i) : endOfNumber(sql, i);
                shape.append('?');
            } else if (c != 'x' || !isQuote(sql, i + 1)) {
                shape.append(c);
            }
        }
        return shape.toString();
    }

    private static String collapse(String text, String two, String one) {
        String shorter = text;
        while (shorter.contains(two)) {
            shorter = shorter.replace(two, one);
        }
        return shorter;
    }

    private static boolean isQuote(String sql, int at) {
        return at < sql.length() && sql.charAt(at) == '\'';
    }

    /**
     * The position of the quote that ends the literal which begins at {@code start}. Two quotes
     * within a literal stand for one.
     */
    private static int endOfText(String sql, int start) {
        int end = start + 1;
        while (end < sql.length() - 1 && (!isQuote(sql, end) || isQuote(sql, end + 1))) {
            end += sql.charAt(end) == '\\' || isQuote(sql, end) ? 2 : 1;
        }
        return Math.min(end, sql.length() - 1);
    }

    private static int endOfNumber(String sql, int start) {
        int end = start;
        while (end + 1 < sql.length() && "0123456789.".indexOf(sql.charAt(end + 1)) >= 0) {
            end++;
        }
        return end;
    }
}
