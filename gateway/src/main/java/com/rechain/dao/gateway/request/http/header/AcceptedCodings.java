package com.rechain.dao.gateway.request.http.header;

import org.jspecify.annotations.Nullable;

/**
 * Reads {@code Accept-Encoding} (RFC 9110, 12.5.3) as one of four variants: with or without gzip,
 * with or without Brotli. Callers spell the header in many ways; the cache needs only four entries.
 */
public final class AcceptedCodings {
    private static final int GZIP = 1;
    private static final int BROTLI = 2;

    private static final String[] FIELDS = {"identity", "gzip", "br", "br, gzip"};
    private static final int NO_UNCOMPRESSED = -1;

    private AcceptedCodings() {}

    /** The accepted codings as bits (gzip 1, Brotli 2); -1 if uncompressed is forbidden. */
    public static int variant(@Nullable String field) {
        if (field == null || field.isEmpty()) {
            return 0;
        }
        int accepted = 0;
        int named = 0;
        boolean hasWildcard = false;
        for (int from = 0; from < field.length(); ) {
            int to = end(field, from);
            int coding = coding(field, from, to);
            boolean refused = isRefused(field, from, to);
            if (coding == NO_UNCOMPRESSED && refused) {
                return NO_UNCOMPRESSED;
            }
            named |= Math.max(0, coding);
            accepted |= refused ? 0 : Math.max(0, coding);
            hasWildcard |= !refused && startsWith(field, from, to, "*");
            from = to + 1;
        }
        return hasWildcard ? accepted | (GZIP | BROTLI) & ~named : accepted;
    }

    /** The {@code Accept-Encoding} to send to the service for this variant. */
    public static String field(int variant) {
        return FIELDS[variant];
    }

    public static boolean allowBrotli(int variant) {
        return variant > 0 && (variant & BROTLI) != 0;
    }

    public static boolean allowGzip(int variant) {
        return variant > 0 && (variant & GZIP) != 0;
    }

    private static int coding(String field, int from, int to) {
        if (startsWith(field, from, to, "gzip") || startsWith(field, from, to, "x-gzip")) {
            return GZIP;
        }
        if (startsWith(field, from, to, "br")) {
            return BROTLI;
        }
        // These two matter only if they are refused.
        return startsWith(field, from, to, "identity") || startsWith(field, from, to, "*")
                ? NO_UNCOMPRESSED
                : 0;
    }

    private static boolean startsWith(String field, int from, int to, String name) {
        int at = skipBlanks(field, from, to);
        int end = at + name.length();
        return field.regionMatches(true, at, name, 0, name.length())
                && end <= to
                && (end == to || field.charAt(end) == ';' || field.charAt(end) == ' ');
    }

    /** Whether the weight is zero: {@code q=0}, {@code q=0.0} and so on. */
    private static boolean isRefused(String field, int from, int to) {
        int semicolon = field.indexOf(';', from);
        if (semicolon < 0 || semicolon >= to) {
            return false;
        }
        int at = skipBlanks(field, semicolon + 1, to);
        if (at + 3 > to || !field.regionMatches(true, at, "q=0", 0, 3)) {
            return false;
        }
        for (int i = at + 3; i < to; i++) {
            char c = field.charAt(i);
            if (c >= '1' && c <= '9') {
                return false;
            }
        }
        return true;
    }

    private static int skipBlanks(String field, int from, int to) {
        int at = from;
        while (at < to && (field.charAt(at) == ' ' || field.charAt(at) == '\t')) {
            at++;
        }
        return at;
    }

    private static int end(String field, int from) {
        int comma = field.indexOf(',', from);
        return comma < 0 ? field.length() : comma;
    }
}
