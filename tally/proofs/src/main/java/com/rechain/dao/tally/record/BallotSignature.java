package com.rechain.dao.tally.record;

import com.rechain.dao.tally.json.Sha256;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a wallet's signature that a ballot's receipt contains.
 *
 * @param hash the SHA-256 of the signature's bytes, in hexadecimal
 * @param block the block at which a contract accepted the signature; null if a key has signed
 */
public record BallotSignature(String hash, @Nullable Long block) {

    public static BallotSignature of(byte[] signature, @Nullable Long block) {
        return new BallotSignature(HexFormat.of().formatHex(Sha256.of(signature)), block);
    }

    /** The fields in a canonical ballot, each with a comma after it. */
    String fields() {
        return (block == null ? "" : "\"signatureBlock\":\"" + block + "\",")
                + "\"signatureHash\":\""
                + hash
                + "\",";
    }
}
