package com.rechain.dao.user.identity.token;

import com.rechain.dao.user.shared.security.AesGcm;
import jakarta.inject.Singleton;
import java.util.Base64;

/** Encrypts private keys for the database. Each ciphertext is bound to its key id. */
@Singleton
class KeyEncryption {
    private static final int KEY_LENGTH = 32;

    private final AesGcm cipher;

    KeyEncryption(TokenConfig config) {
        cipher = new AesGcm(bytes(config.keyEncryptionKey()));
    }

    byte[] encrypt(String kid, byte[] plain) {
        return cipher.encrypt(kid, plain);
    }

    /**
     * Decrypts a private key.
     *
     * @throws IllegalStateException if it was encrypted with another key or has been changed
     */
    byte[] decrypt(String kid, byte[] stored) {
        return cipher.decrypt(kid, stored)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "Failed to decrypt signing key "
                                        + kid
                                        + ": it was changed, or encrypted with another dao.tokens.key-encryption-key"
                                        + " (DAO_TOKENS_KEY_ENCRYPTION_KEY)"));
    }

    private static byte[] bytes(String base64) {
        byte[] bytes = Base64.getDecoder().decode(base64.strip());
        if (bytes.length != KEY_LENGTH) {
            throw new IllegalArgumentException(
                    "dao.tokens.key-encryption-key (DAO_TOKENS_KEY_ENCRYPTION_KEY) must be base64 of "
                            + KEY_LENGTH
                            + " bytes");
        }
        return bytes;
    }
}
