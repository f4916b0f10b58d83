package com.rechain.dao.platform.security;

import com.rechain.dao.platform.security.TokenVerdict.Accepted;
import com.rechain.dao.platform.security.TokenVerdict.NoKeys;
import com.rechain.dao.platform.security.TokenVerdict.Refused;
import java.security.Key;
import java.security.PublicKey;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;

/**
 * Verifies access tokens. A token is accepted if it is signed by RS256 with the key that we publish
 * under its {@code kid}, names our issuer and audience, has the type {@code at+jwt}, and is within
 * its period of validity, give or take {@link #LEEWAY}. This follows RFC 8725 and RFC 9068. Keys
 * that the token itself names or contains ({@code jku}, {@code jwk}, {@code x5u}) are ignored.
 *
 * <p>Tokens that were accepted are cached as long as their key is published, and refused once their
 * session has ended. Safe for use by many threads.
 */
public final class AccessTokenVerifier {
    public static final String ISSUER = "https://rechain-dao";
    public static final String AUDIENCE = "rechain-dao-api";

    /** The audience of the tokens for programs and for links in mails. They have a scope. */
    public static final String PROGRAM_AUDIENCE = "rechain-dao-api-programs";

    public static final String SCOPE_CLAIM = "scope";
    public static final String TYPE = "at+jwt";
    public static final String SESSION_CLAIM = "sid";
    public static final String HANDLE_CLAIM = "preferred_username";

    /** How far the clocks of two machines may differ. */
    public static final Duration LEEWAY = Duration.ofSeconds(30);

    private static final int MAX_LENGTH = 4096;
    private static final Set<String> LINK_SCOPES =
            Set.of(
                    BallotGrant.SCOPE,
                    BallotGrant.RESULT_SCOPE,
                    MeetingGrant.SCOPE,
                    MeetingGrant.RESULT_SCOPE);

    private final VerificationKeys keys;
    private final Clock clock;
    private final VerifiedTokenCache verified;
    private final Predicate<UUID> isSessionEnded;

    /**
     * @param cacheSize how many accepted tokens are cached, so that each signature is checked once
     * @param isSessionEnded tests whether the session with an id has ended
     */
    public AccessTokenVerifier(
            VerificationKeys keys, Clock clock, int cacheSize, Predicate<UUID> isSessionEnded) {
        this.keys = keys;
        this.clock = clock;
        this.isSessionEnded = isSessionEnded;
        this.verified = new VerifiedTokenCache(cacheSize, keys, clock);
    }

    /** Verifies the compact JWS {@code token}. Never throws, whatever the caller has sent. */
    public TokenVerdict verify(String token) {
        if (!keys.loaded()) {
            return new NoKeys();
        }
        if (token.length() > MAX_LENGTH) {
            return new Refused("longer than " + MAX_LENGTH + " characters");
        }
        VerifiedToken known = verified.find(token);
        TokenVerdict verdict = known == null ? verifyAnew(token) : new Accepted(known);
        return verdict instanceof Accepted(VerifiedToken genuine)
                        && isSessionEnded.test(genuine.sessionId())
                ? new Refused(TokenFlaw.SESSION_ENDED, "its session was ended")
                : verdict;
    }

    private TokenVerdict verifyAnew(String token) {
        if (!CompactJwsCheck.isStrict(token)) {
            return new Refused("not a compact JWS");
        }
        try {
            JwtContext checked = consumer().process(token);
            VerifiedToken genuine = read(checked.getJwtClaims());
            verified.remember(token, genuine, signature(checked));
            return new Accepted(genuine);
        } catch (InvalidJwtException e) {
            // The claims are checked only if the signature is valid.
            boolean onlyExpired = e.hasExpired() && e.getErrorDetails().size() == 1;
            return new Refused(
                    onlyExpired ? TokenFlaw.EXPIRED : TokenFlaw.INVALID,
                    e.getErrorDetails().toString());
        } catch (MalformedClaimException
                | IllegalArgumentException
                | ArithmeticException
                | DateTimeException _) {
            return new Refused("a claim has the wrong form");
        }
    }

    private JwtConsumer consumer() {
        return new JwtConsumerBuilder()
                .setJwsAlgorithmConstraints(
                        new AlgorithmConstraints(
                                ConstraintType.PERMIT, AlgorithmIdentifiers.RSA_USING_SHA256))
                .setVerificationKeyResolver(this::key)
                .setExpectedType(true, TYPE)
                .setExpectedIssuer(true, ISSUER)
                .setExpectedAudience(true, AUDIENCE, PROGRAM_AUDIENCE)
                .setRequireExpirationTime()
                .setRequireIssuedAt()
                .setRequireSubject()
                .setAllowedClockSkewInSeconds(Math.toIntExact(LEEWAY.toSeconds()))
                .setEvaluationTime(NumericDate.fromMilliseconds(clock.millis()))
                .build();
    }

    private static JsonWebSignature signature(JwtContext checked) {
        return (JsonWebSignature) checked.getJoseObjects().getFirst();
    }

    private Key key(JsonWebSignature signature, List<JsonWebStructure> nesting)
            throws UnresolvableKeyException {
        String keyId = signature.getKeyIdHeaderValue();
        PublicKey key = keyId == null ? null : keys.find(keyId);
        if (key == null) {
            throw new UnresolvableKeyException("no published key has this id");
        }
        return key;
    }

    private static VerifiedToken read(JwtClaims claims) throws MalformedClaimException {
        AccessScope scope = scope(claims);
        return new VerifiedToken(
                uuid(claims.getSubject()),
                text(claims, HANDLE_CLAIM),
                uuid(text(claims, SESSION_CLAIM)),
                Instant.ofEpochMilli(claims.getExpirationTime().getValueInMillis()),
                scope,
                scope == AccessScope.BALLOT ? grant(claims) : null);
    }

    private static LinkGrant grant(JwtClaims claims) throws MalformedClaimException {
        String scope = text(claims, SCOPE_CLAIM);
        if (scope.equals(BallotGrant.SCOPE) || scope.equals(BallotGrant.RESULT_SCOPE)) {
            return new BallotGrant(
                    uuid(text(claims, BallotGrant.PROPOSAL_CLAIM)),
                    scope.equals(BallotGrant.RESULT_SCOPE));
        }
        return new MeetingGrant(
                uuid(text(claims, MeetingGrant.SPACE_CLAIM)),
                uuid(text(claims, MeetingGrant.MEETING_CLAIM)),
                Boolean.TRUE.equals(claims.getClaimValue(MeetingGrant.LETTER_CLAIM)),
                scope.equals(MeetingGrant.RESULT_SCOPE));
    }

    private static AccessScope scope(JwtClaims claims) throws MalformedClaimException {
        if (!claims.getAudience().contains(PROGRAM_AUDIENCE)) {
            return AccessScope.ALL;
        }
        String scope = claims.getStringClaimValue(SCOPE_CLAIM);
        if (scope != null && LINK_SCOPES.contains(scope)) {
            return AccessScope.BALLOT;
        }
        return AccessScope.ofProgram(scope)
                .orElseThrow(() -> new MalformedClaimException("no known scope"));
    }

    private static String text(JwtClaims claims, String name) throws MalformedClaimException {
        String value = claims.getStringClaimValue(name);
        if (value == null || value.isBlank()) {
            throw new MalformedClaimException("no claim " + name);
        }
        return value;
    }

    private static UUID uuid(@Nullable String text) throws MalformedClaimException {
        // UUID.fromString is lenient and accepts "1-1-1-1-1".
        UUID id = text == null ? null : UUID.fromString(text);
        if (id == null || !id.toString().equals(text)) {
            throw new MalformedClaimException("not a UUID");
        }
        return id;
    }
}
