package com.rechain.dao.user.identity.oidc.provider;

import com.rechain.dao.user.identity.oidc.config.ProviderSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.jwt.consumer.Validator;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jspecify.annotations.Nullable;

/**
 * Verifies ID tokens (OpenID Connect Core 1.0, section 3.1.3.7): signature, issuer, audience,
 * expiry and nonce.
 *
 * @param settings the provider that must have issued the token, for this platform
 * @param keys the keys of the provider
 * @param nonce the nonce of the attempt
 */
record IdTokenCheck(ProviderSettings settings, List<JsonWebKey> keys, String nonce) {
    /** How far the clocks of the provider and this platform may differ. */
    private static final Duration LEEWAY = Duration.ofMinutes(1);

    // By the standard, at most 255 ASCII characters.
    private static final Pattern SUBJECT = Pattern.compile("[\\x20-\\x7e]{1,255}");

    /** Only asymmetric algorithms: no HMAC, and not "none". */
    private static final AlgorithmConstraints ALGORITHMS =
            new AlgorithmConstraints(
                    ConstraintType.PERMIT,
                    AlgorithmIdentifiers.RSA_USING_SHA256,
                    AlgorithmIdentifiers.RSA_USING_SHA384,
                    AlgorithmIdentifiers.RSA_USING_SHA512,
                    AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
                    AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
                    AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
                    AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
                    AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
                    AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512);

    /**
     * The claims of {@code idToken}.
     *
     * @throws InvalidJwtException if the token is not genuine, not for this platform, not for this
     *     attempt, or has expired
     */
    JwtClaims verify(String idToken, Instant now) throws InvalidJwtException {
        JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(keys);
        // For providers with several keys and no key id in the token.
        resolver.setDisambiguateWithVerifySignature(true);
        Validator attemptValidator = this::flaw;
        return new JwtConsumerBuilder()
                .setJwsAlgorithmConstraints(ALGORITHMS)
                .setVerificationKeyResolver(resolver)
                .setExpectedIssuer(true, settings.issuer())
                .setExpectedAudience(true, settings.clientId())
                .setRequireExpirationTime()
                .setRequireIssuedAt()
                .setRequireSubject()
                .setAllowedClockSkewInSeconds(Math.toIntExact(LEEWAY.toSeconds()))
                .setEvaluationTime(NumericDate.fromMilliseconds(now.toEpochMilli()))
                .registerValidator(attemptValidator)
                .build()
                .processToClaims(idToken);
    }

    private @Nullable String flaw(JwtContext token) throws MalformedClaimException {
        JwtClaims claims = token.getJwtClaims();
        if (!nonce.equals(claims.getStringClaimValue("nonce"))) {
            return "The nonce is not that of this attempt.";
        }
        String authorizedParty = claims.getStringClaimValue("azp");
        boolean isForThisClient =
                authorizedParty == null
                        ? claims.getAudience().size() == 1
                        : authorizedParty.equals(settings.clientId());
        if (!isForThisClient) {
            return "The token was issued to another client.";
        }
        return SUBJECT.matcher(claims.getSubject()).matches()
                ? null
                : "The subject has more than 255 characters, or others than ASCII.";
    }
}
