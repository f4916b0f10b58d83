package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.platform.security.RandomBytes;
import java.util.HexFormat;

/**
 * Makes the nonces of ballots. Without a nonce, anyone could hash the few possible choices and
 * compare them with the published hash of a hidden ballot.
 */
final class Nonces {
    private Nonces() {}

    /** 128 random bits as 32 hexadecimal digits. */
    static String next() {
        return HexFormat.of().formatHex(RandomBytes.next(16));
    }
}
