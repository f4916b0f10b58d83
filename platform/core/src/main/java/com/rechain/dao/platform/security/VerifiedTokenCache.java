package com.rechain.dao.platform.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.rechain.dao.platform.encoding.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jose4j.jws.JsonWebSignature;
import org.jspecify.annotations.Nullable;

/**
 * Caches verified tokens by their SHA-256, never the tokens themselves. An entry is valid until the
 * token expires or its key is no longer published. Checking an RSA signature takes about 45
 * microseconds, a look-up here about one. Safe for use by many threads.
 */
final class VerifiedTokenCache {
    private final Cache<Digest, CachedToken> verified;
    private final VerificationKeys keys;
    private final Clock clock;

    VerifiedTokenCache(int maxSize, VerificationKeys keys, Clock clock) {
        this.keys = keys;
        this.clock = clock;
        this.verified =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .maximumSize(maxSize)
                        .expireAfter(
                                Expiry.creating((Digest _, CachedToken what) ->
                                        left(what.token().expiresAt())))
                        .build();
    }

    /** The claims of {@code token}, if it is cached and still valid; otherwise null. */
    @Nullable VerifiedToken find(String token) {
        CachedToken known = verified.getIfPresent(Digest.of(token));
        return known != null
                        && clock.instant().isBefore(known.token().expiresAt())
                        && known.key().equals(keys.find(known.keyId()))
                ? known.token()
                : null;
    }

    /** Caches the claims of {@code token}, whose {@code signature} was just verified. */
    void remember(String token, VerifiedToken claims, JsonWebSignature signature) {
        if (clock.instant().isBefore(claims.expiresAt())) {
            verified.put(
                    Digest.of(token),
                    new CachedToken(claims, signature.getKeyIdHeaderValue(), signature.getKey()));
        }
    }

    private Duration left(Instant end) {
        Duration left = Duration.between(clock.instant(), end);
        return left.isNegative() ? Duration.ZERO : left;
    }

    private record CachedToken(VerifiedToken token, String keyId, Key key) {}

    private record Digest(long a, long b, long c, long d) {
        /** Copied for each use, which is cheaper than looking the algorithm up. */
        private static final MessageDigest EMPTY = Digests.sha256();

        static Digest of(String token) {
            ByteBuffer hash =
                    ByteBuffer.wrap(copy().digest(token.getBytes(StandardCharsets.UTF_8)));
            return new Digest(hash.getLong(), hash.getLong(), hash.getLong(), hash.getLong());
        }

        private static MessageDigest copy() {
            try {
                return (MessageDigest) EMPTY.clone();
            } catch (CloneNotSupportedException _) {
                return Digests.sha256();
            }
        }
    }
}
