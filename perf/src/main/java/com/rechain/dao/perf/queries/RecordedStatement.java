package com.rechain.dao.perf.queries;

import java.util.List;
import java.util.Locale;

/**
 * An SQL statement that an integration test recorded.
 *
 * @param shape the normalised SQL that identifies it, with lists shortened to one element
 * @param site the class that sends it
 * @param parameters values from the test, as {@code kind:value}
 */
record RecordedStatement(
        String service, String shape, String site, String sql, List<String> parameters) {
    enum Verb {
        SELECT,
        INSERT,
        UPDATE,
        DELETE,
        REPLACE
    }

    Verb verb() {
        // A union can begin with a parenthesis.
        int start = sql.startsWith("(") ? 1 : 0;
        return Verb.valueOf(sql.substring(start, sql.indexOf(' ')).toUpperCase(Locale.ROOT));
    }

    /** Whether the statement has a plan: plain inserts look nothing up. */
    boolean hasPlan() {
        return verb() != Verb.REPLACE
                && (verb() != Verb.INSERT || sql.toUpperCase(Locale.ROOT).contains(" SELECT "));
    }

    /** The class without its package, and the beginning of the statement. */
    String title() {
        String name = site.substring(site.lastIndexOf('.') + 1);
        return name + ": " + (sql.length() <= 70 ? sql : sql.substring(0, 69) + "…");
    }
}
