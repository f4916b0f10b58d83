package com.rechain.dao.tally.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.json.Sha256;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Derives a wallet's account id, so that a token holder has one before signing in. */
public final class WalletId {

    private WalletId() {}

    /** A UUID of version 8, from the SHA-256 of the account's name in CAIP-10. */
    public static UUID of(long chainId, Address address) {
        byte[] hash = Sha256.of(("eip155:" + chainId + ":" + address).getBytes(UTF_8));
        hash[6] = (byte) ((hash[6] & 0x0f) | 0x80);
        hash[8] = (byte) ((hash[8] & 0x3f) | 0x80);
        ByteBuffer bytes = ByteBuffer.wrap(hash);
        return new UUID(bytes.getLong(), bytes.getLong());
    }
}
