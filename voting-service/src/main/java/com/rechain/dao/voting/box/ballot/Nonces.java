package com.rechain.dao.voting.box.ballot;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Makes the nonces of ballots. Without a nonce, anyone could hash the few possible choices and
 * compare them with the published hash of a hidden ballot.
 */
final class Nonces {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Nonces() {}

    /** 128 random bits as 32 hexadecimal digits. */
    static String next() {
        byte[] nonce = new byte[16];
        RANDOM.nextBytes(nonce);
        return HexFormat.of().formatHex(nonce);
    }
}
