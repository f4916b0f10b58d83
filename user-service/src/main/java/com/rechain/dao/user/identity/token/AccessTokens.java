package com.rechain.dao.user.identity.token;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.security.AccessTokenVerifier;
import com.rechain.dao.platform.security.LinkGrant;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.lang.JoseException;

/** Issues access tokens (RFC 9068), which prove an account and its session for ten minutes. */
@ApplicationScoped
public class AccessTokens {
    /** The audience of the tokens for programs. */
    public static final String PROGRAM_AUDIENCE = "rechain-dao-api-programs";

    /** The claim that limits what a program may do (RFC 8693, section 4.2). */
    public static final String SCOPE_CLAIM = "scope";

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final SigningKeys keys;
    private final TokenConfig config;
    private final Clock clock;

    AccessTokens(SigningKeys keys, TokenConfig config, Clock clock) {
        this.keys = keys;
        this.config = config;
        this.clock = clock;
    }

    public Duration lifetime() {
        return config.lifetime();
    }

    /**
     * Issues a signed access token for a user's session.
     *
     * @throws ProblemException {@code unavailable} while there is no key to sign with
     */
    public String issue(UUID userId, String handle, UUID sessionId) {
        return sign(claims(userId, handle, sessionId));
    }

    /**
     * Issues an access token for a program. It has a scope and a different audience, so a verifier
     * that does not know scopes refuses it instead of treating it as the user's token.
     *
     * @param programTokenId used as the session id, so that revoking it ends the access
     * @throws ProblemException {@code unavailable} while there is no key to sign with
     */
    public String issueForProgram(UUID userId, String handle, UUID programTokenId, String scope) {
        JwtClaims claims = claims(userId, handle, programTokenId);
        claims.setAudience(PROGRAM_AUDIENCE);
        claims.setStringClaim(SCOPE_CLAIM, scope);
        return sign(claims);
    }

    /**
     * Issues an access token for a mailed ballot link, limited to {@code grant}. As with programs,
     * a verifier that does not know its scope refuses it.
     *
     * @param linkId used as the session id, so that revoking the link ends the access
     * @throws ProblemException {@code unavailable} while there is no key to sign with
     */
    public String issueForBallot(
            UUID userId, String handle, UUID linkId, LinkGrant grant, Instant expiresAt) {
        JwtClaims claims = claims(userId, handle, linkId);
        claims.setAudience(PROGRAM_AUDIENCE);
        grant.claims().forEach(claims::setClaim);
        claims.setExpirationTime(NumericDate.fromSeconds(expiresAt.getEpochSecond()));
        return sign(claims);
    }

    private String sign(JwtClaims claims) {
        KeyRing.Entry signer = keys.signer().orElseThrow(AccessTokens::noKey);
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        signature.setHeader("typ", AccessTokenVerifier.TYPE);
        signature.setKeyIdHeaderValue(signer.times().kid());
        signature.setPayload(claims.toJson());
        signature.setKey(signer.privateKey());
        try {
            return signature.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("Failed to sign an access token", e);
        }
    }

    private JwtClaims claims(UUID userId, String handle, UUID sessionId) {
        Instant now = clock.instant();
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(AccessTokenVerifier.ISSUER);
        claims.setAudience(AccessTokenVerifier.AUDIENCE);
        claims.setSubject(userId.toString());
        claims.setStringClaim(AccessTokenVerifier.SESSION_CLAIM, sessionId.toString());
        claims.setStringClaim(AccessTokenVerifier.HANDLE_CLAIM, handle);
        claims.setIssuedAt(NumericDate.fromSeconds(now.getEpochSecond()));
        claims.setExpirationTime(
                NumericDate.fromSeconds(now.plus(config.lifetime()).getEpochSecond()));
        claims.setJwtId(Ids.next().toString());
        return claims;
    }

    private static ProblemException noKey() {
        return new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with(
                                "Signing in is not possible yet: the service is still loading its signing keys.")
                        .retryAfter(RETRY_AFTER));
    }
}
