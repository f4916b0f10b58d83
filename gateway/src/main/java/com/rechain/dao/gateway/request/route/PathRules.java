package com.rechain.dao.gateway.request.route;

import org.jspecify.annotations.Nullable;

/**
 * Refuses request targets that a service could read as a different path than the gateway did: dot
 * segments, empty segments, encoded slashes, path parameters, needless percent-encoding, and bytes
 * that are not UTF-8. All other paths are the same before and after normalisation.
 */
public final class PathRules {
    private PathRules() {}

    /** Why {@code uri} is refused, as a message for the caller; null if it is fine. */
    public static @Nullable String reasonToRefuse(String uri) {
        if (uri.isEmpty() || uri.charAt(0) != '/') {
            return "The request target must be a path that begins with a slash.";
        }
        int query = uri.indexOf('?');
        int end = query < 0 ? uri.length() : query;
        String reason = pathRefusal(uri, end);
        return reason != null || query < 0 ? reason : queryRefusal(uri, query + 1);
    }

    private static @Nullable String pathRefusal(String uri, int end) {
        boolean escapes = false;
        for (int i = 0; i < end; i++) {
            char c = uri.charAt(i);
            if (!isPathCharacter(c)) {
                return "The path contains a character that is not allowed in a path.";
            }
            if (c == '/' && isAmbiguousSegment(uri, i + 1, end)) {
                return "The path contains an empty segment, \".\" or \"..\".";
            }
            escapes |= c == '%';
        }
        return escapes ? escapeRefusal(uri, 0, end, true) : null;
    }

    private static @Nullable String queryRefusal(String uri, int from) {
        boolean escapes = false;
        for (int i = from; i < uri.length(); i++) {
            char c = uri.charAt(i);
            if (c <= ' ' || c >= 0x7f || c == '#') {
                return "The query contains a character that must be percent-encoded.";
            }
            escapes |= c == '%';
        }
        return escapes ? escapeRefusal(uri, from, uri.length(), false) : null;
    }

    private static boolean isPathCharacter(char c) {
        return switch (c) {
            case ';', '\\', '#', '"', '<', '>', '^', '`', '{', '|', '}' -> false;
            default -> c > ' ' && c < 0x7f;
        };
    }

    /** Whether the segment that begins at {@code from} is empty (but not the last), "." or "..". */
    private static boolean isAmbiguousSegment(String uri, int from, int end) {
        int to = from;
        while (to < end && uri.charAt(to) == '.') {
            to++;
        }
        boolean segmentEnds = to == end || uri.charAt(to) == '/';
        if (!segmentEnds) {
            return false;
        }
        int dots = to - from;
        return dots == 0 ? to < end : dots <= 2;
    }

    private static @Nullable String escapeRefusal(String uri, int from, int end, boolean inPath) {
        Utf8Check utf8 = new Utf8Check();
        for (int i = from; i < end; i++) {
            if (uri.charAt(i) != '%') {
                if (!utf8.complete()) {
                    return Utf8Check.REASON;
                }
                continue;
            }
            int octet = octet(uri, i, end);
            if (octet < 0 || !utf8.accept(octet)) {
                return octet < 0
                        ? "A percent sign is not followed by two hexadecimal digits."
                        : Utf8Check.REASON;
            }
            if (inPath && octet < 0x80 && !mayBeEscapedInPath(octet)) {
                return "The path percent-encodes a character that must not be encoded.";
            }
            i += 2;
        }
        return utf8.complete() ? null : Utf8Check.REASON;
    }

    private static int octet(String uri, int percent, int end) {
        if (percent + 2 >= end) {
            return -1;
        }
        int high = Character.digit(uri.charAt(percent + 1), 16);
        int low = Character.digit(uri.charAt(percent + 2), 16);
        return high < 0 || low < 0 ? -1 : high << 4 | low;
    }

    // Refuses escapes of unreserved characters, which only serve to hide them, and of structural
    // characters, which would change the meaning of the path once decoded.
    private static boolean mayBeEscapedInPath(int octet) {
        boolean unreserved =
                octet >= 'a' && octet <= 'z'
                        || octet >= 'A' && octet <= 'Z'
                        || octet >= '0' && octet <= '9'
                        || octet == '-'
                        || octet == '.'
                        || octet == '_'
                        || octet == '~';
        boolean structural =
                octet == '/'
                        || octet == '\\'
                        || octet == ';'
                        || octet == '%'
                        || octet == '?'
                        || octet == '#';
        return octet >= ' ' && octet != 0x7f && !unreserved && !structural;
    }
}
