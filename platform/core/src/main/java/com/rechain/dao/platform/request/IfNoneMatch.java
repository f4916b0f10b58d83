package com.rechain.dao.platform.request;

import org.jspecify.annotations.Nullable;

/** Reads the header {@code If-None-Match} (RFC 9110, 13.1.2). */
public final class IfNoneMatch {
    private IfNoneMatch() {}

    /** Whether {@code header} matches {@code etag} weakly, so the caller's copy is current. */
    public static boolean matches(@Nullable String header, String etag) {
        if (header == null) {
            return false;
        }
        if (header.equals(etag)) {
            return true;
        }
        String opaque = opaque(etag);
        for (int from = 0; from < header.length(); ) {
            int to = header.indexOf(',', from);
            to = to < 0 ? header.length() : to;
            String one = header.substring(from, to).trim();
            if (one.equals("*") || opaque(one).equals(opaque)) {
                return true;
            }
            from = to + 1;
        }
        return false;
    }

    private static String opaque(String etag) {
        return etag.startsWith("W/") ? etag.substring(2) : etag;
    }
}
