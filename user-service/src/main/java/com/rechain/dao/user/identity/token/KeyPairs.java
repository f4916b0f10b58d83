package com.rechain.dao.user.identity.token;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.tally.json.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import org.jose4j.jwk.RsaJsonWebKey;

/** Generates, names and parses RSA keys. */
final class KeyPairs {
    private static final String ALGORITHM = "RSA";

    private KeyPairs() {}

    static KeyPair generate(int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to generate an RSA key", e);
        }
    }

    /** The key id: the key's RFC 7638 thumbprint. */
    static String kid(PublicKey key) {
        return new RsaJsonWebKey((RSAPublicKey) key).calculateBase64urlEncodedThumbprint("SHA-256");
    }

    static PublicKey publicKey(byte[] encoded) {
        try {
            return KeyFactory.getInstance(ALGORITHM)
                    .generatePublic(new X509EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to parse a stored public key", e);
        }
    }

    static PrivateKey privateKey(byte[] encoded) {
        try {
            return KeyFactory.getInstance(ALGORITHM)
                    .generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to parse a stored private key", e);
        }
    }

    /** A strong entity tag for published keys. */
    static String entityTag(String json) {
        byte[] hash = Sha256.of(json.getBytes(StandardCharsets.UTF_8));
        return "\"" + Base64Url.encode(hash) + "\"";
    }
}
