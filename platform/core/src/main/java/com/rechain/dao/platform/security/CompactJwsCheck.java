package com.rechain.dao.platform.security;

import com.rechain.dao.platform.encoding.Base64Url;
import java.util.Base64;

/**
 * Checks strictly that a token is a JWS in compact serialization (RFC 7515, 7.1): three parts in
 * base64url, with the signature in its canonical form. Decoders skip invalid characters, so without
 * this check one signature could be written in any number of ways, each with its own cache entry.
 */
final class CompactJwsCheck {
    private static final int PARTS = 3;

    private CompactJwsCheck() {}

    static boolean isStrict(String token) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != PARTS) {
            return false;
        }
        for (String part : parts) {
            if (!isBase64Url(part)) {
                return false;
            }
        }
        return isCanonical(parts[PARTS - 1]);
    }

    private static boolean isBase64Url(String part) {
        return !part.isEmpty()
                && part.chars()
                        .allMatch(c ->
                                (c >= 'A' && c <= 'Z')
                                        || (c >= 'a' && c <= 'z')
                                        || (c >= '0' && c <= '9')
                                        || c == '-'
                                        || c == '_');
    }

    /** Whether the unused bits of the last character are zero, as an encoder writes them. */
    private static boolean isCanonical(String part) {
        if (part.length() % 4 == 1) {
            return false;
        }
        byte[] bytes = Base64.getUrlDecoder().decode(part);
        return Base64Url.encode(bytes).equals(part);
    }
}
