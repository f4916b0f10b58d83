package com.rechain.dao.tally.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.bouncycastle.crypto.digests.KeccakDigest;

/** Keccak-256, the hash of Ethereum. The JDK's SHA3-256 pads differently. */
public final class Keccak {

    private Keccak() {}

    public static byte[] of(byte[]... parts) {
        KeccakDigest digest = new KeccakDigest(256);
        for (byte[] part : parts) {
            digest.update(part, 0, part.length);
        }
        byte[] hash = new byte[digest.getDigestSize()];
        digest.doFinal(hash, 0);
        return hash;
    }

    public static byte[] of(String text) {
        return of(text.getBytes(UTF_8));
    }
}
