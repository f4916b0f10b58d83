package com.rechain.dao.user.identity.secondfactor.proof;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.password.HmacSha256;
import com.rechain.dao.user.identity.token.TokenConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;

/**
 * Issues random single-use tokens, such as sign-in challenges, with an expiry and a purpose. Tokens
 * carry an HMAC that every instance can verify, so only used tokens are stored, and an attacker
 * cannot fill the database by requesting them.
 */
@ApplicationScoped
public class OneTimeTokens {
    /** How long a token can be used by default. */
    public static final Duration VALID_FOR = Duration.ofMinutes(10);

    public static final int LENGTH = 40;

    private static final String KEY_PURPOSE = "one-time tokens ";
    private static final int RANDOM_LENGTH = 16;
    private static final int SIGNED_LENGTH = RANDOM_LENGTH + Long.BYTES;

    private final HmacSha256 hmac;
    private final Primary primary;
    private final Clock clock;

    OneTimeTokens(TokenConfig config, Primary primary, Clock clock) {
        hmac = HmacSha256.withKey(KEY_PURPOSE + config.keyEncryptionKey());
        this.primary = primary;
        this.clock = clock;
    }

    /** A new token that is valid for {@code purpose} only. */
    public byte[] make(String purpose) {
        return make(purpose, clock.instant().plus(VALID_FOR));
    }

    /** A new token that is valid for {@code purpose} until {@code expiresAt}. */
    public byte[] make(String purpose, Instant expiresAt) {
        byte[] unique = RandomBytes.next(RANDOM_LENGTH);
        byte[] signed =
                ByteBuffer.allocate(SIGNED_LENGTH)
                        .put(unique)
                        .putLong(expiresAt.toEpochMilli())
                        .array();
        return ByteBuffer.allocate(LENGTH).put(signed).put(proof(purpose, signed)).array();
    }

    /** Whether {@code token} was made for {@code purpose}, and was not used and has not expired. */
    public boolean isValid(String purpose, byte[] token) {
        if (token.length != LENGTH) {
            return false;
        }
        byte[] signed = Arrays.copyOf(token, SIGNED_LENGTH);
        byte[] proof = Arrays.copyOfRange(token, SIGNED_LENGTH, LENGTH);
        return MessageDigest.isEqual(proof(purpose, signed), proof)
                && clock.instant().isBefore(expiry(token))
                && !isUsed(token);
    }

    private boolean isUsed(byte[] token) {
        return Sql.of("SELECT 1 FROM used_token WHERE id = ?", id(token)).exists(primary);
    }

    /**
     * Marks a valid token as used, in the current transaction. Returns false if it already was.
     * Another transaction that uses the same token waits until this one has ended.
     */
    @Transactional(TxType.MANDATORY)
    public boolean use(byte[] token) {
        return Sql.of("INSERT IGNORE INTO used_token (id, expires_at) VALUES (?, ?)")
                        .with(id(token), expiry(token))
                        .update(primary)
                == 1;
    }

    private static UUID id(byte[] token) {
        return Ids.fromBytes(Arrays.copyOf(token, RANDOM_LENGTH));
    }

    private static Instant expiry(byte[] token) {
        return Instant.ofEpochMilli(ByteBuffer.wrap(token).getLong(RANDOM_LENGTH));
    }

    private byte[] proof(String purpose, byte[] signed) {
        byte[] purposeBytes = purpose.getBytes(StandardCharsets.UTF_8);
        byte[] message =
                ByteBuffer.allocate(signed.length + purposeBytes.length)
                        .put(signed)
                        .put(purposeBytes)
                        .array();
        return Arrays.copyOf(hmac.of(message), LENGTH - SIGNED_LENGTH);
    }
}
