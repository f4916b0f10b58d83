package com.rechain.dao.platform.encoding;

import java.util.Base64;

/** Encodes bytes for URLs, tokens and headers: base64url without padding (RFC 4648, 5). */
public final class Base64Url {
    private Base64Url() {}

    public static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
