package com.rechain.dao.user.identity.password;

import com.rechain.dao.platform.encoding.Digests;
import java.nio.charset.StandardCharsets;

/** Computes HMAC-SHA-256 (RFC 2104) with one key. */
public final class HmacSha256 {
    private final byte[] key;

    private HmacSha256(byte[] key) {
        this.key = key;
    }

    /** Uses the UTF-8 bytes of {@code secret} as the key. */
    public static HmacSha256 withKey(String secret) {
        return new HmacSha256(secret.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] of(byte[] message) {
        return Digests.hmacSha256(key, message);
    }
}
