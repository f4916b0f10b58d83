package com.rechain.dao.platform.cache.response;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The encodings of a response (RFC 9110, 8.4.1), the smallest first. */
public enum Encoding {
    BROTLI("br"),
    GZIP("gzip"),
    IDENTITY("identity");

    private final String token;

    Encoding(String token) {
        this.token = token;
    }

    /** The name in {@code Content-Encoding}. */
    public String token() {
        return token;
    }

    /**
     * The entity tag of a response in this encoding, made from the tag of the plain response.
     * Strong tags must differ when the bytes differ.
     */
    public String tag(String etag) {
        return this == IDENTITY ? etag : etag.substring(0, etag.length() - 1) + '-' + token + '"';
    }

    /** The tag of the plain response, made from its tag in any encoding. */
    public static String untagged(String etag) {
        for (Encoding encoding : values()) {
            String suffix = '-' + encoding.token + '"';
            if (etag.endsWith(suffix)) {
                return etag.substring(0, etag.length() - suffix.length()) + '"';
            }
        }
        return etag;
    }

    /** Whether a caller that sent this {@code Accept-Encoding} accepts this encoding. */
    boolean isAccepted(@Nullable String acceptEncoding) {
        if (acceptEncoding == null || this == IDENTITY) {
            return this == IDENTITY;
        }
        return acceptanceOf(acceptEncoding, token)
                .or(() -> acceptanceOf(acceptEncoding, "*"))
                .orElse(false);
    }

    private static Optional<Boolean> acceptanceOf(String acceptEncoding, String wanted) {
        for (String part : acceptEncoding.split(",", -1)) {
            String[] pieces = part.strip().toLowerCase(Locale.ROOT).split("\\s*;\\s*", 2);
            if (pieces[0].equals(wanted)) {
                return Optional.of(pieces.length == 1 || !pieces[1].matches("q\\s*=\\s*0(\\.0*)?"));
            }
        }
        return Optional.empty();
    }
}
