package com.rechain.dao.user.shared.security;

import com.rechain.dao.platform.security.RandomBytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts secrets for the database with AES-256-GCM. Each ciphertext is bound to a name, so that
 * it cannot be decrypted in another row.
 */
public final class AesGcm {
    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final byte FORMAT = 1;
    private static final int NONCE_LENGTH = 12;
    private static final int TAG_BITS = 128;
    private static final int HEADER_LENGTH = 1 + NONCE_LENGTH;

    private final SecretKeySpec key;

    /**
     * @param key 32 random bytes
     */
    public AesGcm(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
    }

    public byte[] encrypt(String name, byte[] plain) {
        byte[] nonce = RandomBytes.next(NONCE_LENGTH);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, name, nonce).doFinal(plain);
            byte[] stored = new byte[HEADER_LENGTH + sealed.length];
            stored[0] = FORMAT;
            System.arraycopy(nonce, 0, stored, 1, NONCE_LENGTH);
            System.arraycopy(sealed, 0, stored, HEADER_LENGTH, sealed.length);
            return stored;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to encrypt with " + CIPHER, e);
        }
    }

    /** The plain bytes; empty if they were encrypted with another key or name, or changed. */
    public Optional<byte[]> decrypt(String name, byte[] stored) {
        if (stored.length <= HEADER_LENGTH || stored[0] != FORMAT) {
            return Optional.empty();
        }
        byte[] nonce = Arrays.copyOfRange(stored, 1, HEADER_LENGTH);
        byte[] sealed = Arrays.copyOfRange(stored, HEADER_LENGTH, stored.length);
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, name, nonce).doFinal(sealed));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to decrypt with " + CIPHER, e);
        }
    }

    private Cipher cipher(int mode, String name, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
