package com.rechain.dao.tally.ballot;

import com.rechain.dao.tally.json.Sha256;

/**
 * Replaces the choice of a secret ballot in receipts and lists.
 *
 * @param hash the SHA-256 of the encrypted ballot, in hexadecimal
 */
public record EncryptedChoice(String hash) {
    public static final String FIELD = "encrypted";

    public static EncryptedChoice of(String ballot) {
        return new EncryptedChoice(Sha256.hex(ballot));
    }

    public String canonical() {
        return "{\"" + FIELD + "\":\"" + hash + "\"}";
    }
}
