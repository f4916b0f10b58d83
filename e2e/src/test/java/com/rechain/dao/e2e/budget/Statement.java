package com.rechain.dao.e2e.budget;

import java.util.Locale;
import java.util.UUID;

/**
 * A statement from the general log of a database.
 *
 * @param account the database account, which is named after its schema
 * @param trip the same for statements that were sent together
 * @param at when the server got it, in seconds on its clock
 */
record Statement(
        boolean onPrimary, String account, long connection, int trip, double at, String text) {
    /** The text without its values. */
    String shape() {
        return text.replaceAll("(?s)(x|_binary ?)?'(?:[^'\\\\]++|\\\\.|'')*+'|\\b\\d+\\b", "?")
                .replaceAll("\\s+", " ")
                .replaceAll("\\?(, ?\\?)++", "?");
    }

    boolean begins(String words) {
        return text.toUpperCase(Locale.ROOT).startsWith(words);
    }

    boolean isWrite() {
        return begins("INSERT") || begins("UPDATE") || begins("DELETE");
    }

    boolean names(UUID id) {
        return text.toLowerCase(Locale.ROOT).contains(id.toString().replace("-", ""));
    }

    @Override
    public String toString() {
        String shape = shape().replaceAll("(?i)^select .{40,}? from", "SELECT ... FROM");
        return "%s%s: %.170s".formatted(account, onPrimary ? "" : " (replica)", shape);
    }
}
