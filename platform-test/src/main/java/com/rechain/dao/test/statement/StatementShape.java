package com.rechain.dao.test.statement;

import java.util.regex.Pattern;

/**
 * Reduces SQL to its shape. Statements that differ only in spaces or in the length of lists have
 * the same shape.
 */
public final class StatementShape {
    private static final Pattern LIST = Pattern.compile("\\( ?\\?(?: ?, ?\\?)*+ ?\\)");
    private static final Pattern ROWS = Pattern.compile("\\(\\?\\+\\)(?: ?, ?\\(\\?\\+\\))++");
    private static final Pattern OR =
            Pattern.compile("(\\((?:[^()]++|\\([^()]*+\\))*+\\))(?: OR \\1)++");

    private StatementShape() {}

    public static String of(String sql) {
        String text = sql.replaceAll("\\s+", " ").strip();
        text = LIST.matcher(text).replaceAll("(?+)");
        text = ROWS.matcher(text).replaceAll("(?+)");
        return OR.matcher(text).replaceAll("$1");
    }
}
