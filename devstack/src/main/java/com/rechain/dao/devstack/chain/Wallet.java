package com.rechain.dao.devstack.chain;

import com.fasterxml.jackson.databind.JsonNode;

/** An address that signs: a key or a contract. */
public interface Wallet {

    String address();

    /** Signs a 32-byte hash without adding a prefix. */
    String sign(byte[] hash);

    /** Signs as {@code personal_sign} does. */
    default String signMessage(String text) {
        return sign(Signer.hashMessage(text));
    }

    /** Signs as {@code eth_signTypedData_v4} does. */
    default String signTypedData(JsonNode typedData) {
        return sign(Signer.hashTypedData(typedData));
    }
}
