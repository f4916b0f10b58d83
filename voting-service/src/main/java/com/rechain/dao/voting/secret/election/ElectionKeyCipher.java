package com.rechain.dao.voting.secret.election;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.runtime.InternalConfig;
import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.tally.json.Sha256;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts election keys with a configured secret, so that no database or backup exposes them. */
@ApplicationScoped
public class ElectionKeyCipher {
    private static final int NONCE_BYTES = 12;
    private static final int KEY_BITS = 256;

    private final List<SecretKeySpec> encryptionKeys;

    ElectionKeyCipher(SecretBallotConfig config, InternalConfig internal) {
        encryptionKeys =
                Stream.concat(
                                config.secrets().orElse(List.of()).stream(),
                                Stream.of(internal.secret().orElse("")))
                        .map(secret ->
                                new SecretKeySpec(
                                        Sha256.of(
                                                ("dao-secret-ballots\n" + secret).getBytes(UTF_8)),
                                        "AES"))
                        .toList();
    }

    byte[] seal(UUID proposalId, ElectionKeys keys) {
        byte[] nonce = RandomBytes.next(NONCE_BYTES);
        byte[] both = keys.serverKey().shiftLeft(KEY_BITS).or(keys.credentialSeed()).toByteArray();
        byte[] sealed =
                apply(Cipher.ENCRYPT_MODE, encryptionKeys.getFirst(), proposalId, nonce, both)
                        .orElseThrow();
        return ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
    }

    /**
     * Decrypts stored keys.
     *
     * @throws IllegalStateException if none of the configured secrets fits
     */
    public ElectionKeys open(UUID proposalId, byte[] stored) {
        byte[] nonce = Arrays.copyOf(stored, NONCE_BYTES);
        byte[] sealed = Arrays.copyOfRange(stored, NONCE_BYTES, stored.length);
        BigInteger both =
                encryptionKeys.stream()
                        .flatMap(seal ->
                                apply(Cipher.DECRYPT_MODE, seal, proposalId, nonce, sealed)
                                        .stream())
                        .map(BigInteger::new)
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "The keys of the secret vote "
                                                + proposalId
                                                + " are stored under a secret that is not configured. Add the earlier one to DAO_SECRET_BALLOTS_SECRETS."));
        return new ElectionKeys(
                both.shiftRight(KEY_BITS), both.mod(BigInteger.ONE.shiftLeft(KEY_BITS)));
    }

    private static Optional<byte[]> apply(
            int mode, SecretKeySpec seal, UUID proposalId, byte[] nonce, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, seal, new GCMParameterSpec(128, nonce));
            cipher.updateAAD(Ids.toBytes(proposalId));
            return Optional.of(cipher.doFinal(input));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }
}
