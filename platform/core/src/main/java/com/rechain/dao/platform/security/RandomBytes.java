package com.rechain.dao.platform.security;

import java.security.SecureRandom;

/** Generates unpredictable bytes for secrets, salts and nonces. */
public final class RandomBytes {
    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomBytes() {}

    public static byte[] next(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
