package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.security.AccessTokenVerifier;
import com.rechain.dao.platform.security.TokenFlaw;
import com.rechain.dao.platform.security.TokenVerdict.Accepted;
import com.rechain.dao.platform.security.TokenVerdict.NoKeys;
import com.rechain.dao.platform.security.TokenVerdict.Refused;
import com.rechain.dao.platform.security.VerificationKeys;
import com.rechain.dao.platform.security.VerifiedToken;
import com.rechain.dao.platform.security.session.EndedSessions;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.identity.IdentityProviderManager;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.runtime.QuarkusSecurityIdentity;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticationMechanism;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;

/**
 * Authenticates callers by the header {@code Authorization: Bearer}. A request with a refused token
 * counts as anonymous. Public routes answer it, so a client that always sends its token can sign in
 * again; other routes answer 401 and say what is wrong with the token. The gateway has already
 * checked the token; this is the second check.
 */
@ApplicationScoped
public class BearerTokenMechanism implements HttpAuthenticationMechanism {
    private static final Logger LOG = Logger.getLogger(BearerTokenMechanism.class);
    private static final String SCHEME = "Bearer ";

    /** The size of the cache of verified tokens. An entry takes about 300 bytes. */
    private static final int TOKEN_CACHE_SIZE = 20_000;

    private final AccessTokenVerifier verifier;
    private final ScopeCheck scopes;

    BearerTokenMechanism(
            VerificationKeys keys, Clock clock, EndedSessions ended, Instance<MeetingVotes> votes) {
        scopes =
                new ScopeCheck(
                        id -> votes.isResolvable() ? votes.get().meetingOf(id) : Optional.empty());
        verifier = new AccessTokenVerifier(keys, clock, TOKEN_CACHE_SIZE, ended::contains);
    }

    @Override
    public Uni<SecurityIdentity> authenticate(
            RoutingContext context, IdentityProviderManager identities) {
        String authorization = context.request().getHeader("Authorization");
        if (authorization == null) {
            return Uni.createFrom().nullItem();
        }
        if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return anonymous(context, TokenFlaw.NOT_A_BEARER);
        }
        return switch (verifier.verify(authorization.substring(SCHEME.length()).strip())) {
            case Accepted(VerifiedToken token) -> withinScope(token, context);
            case Refused(TokenFlaw flaw, String reason) -> {
                LOG.debugf("Refused an access token: %s", reason);
                yield anonymous(context, flaw);
            }
            case NoKeys _ -> Uni.createFrom().failure(new AuthenticationFailedException(noKeys()));
        };
    }

    @Override
    public Uni<ChallengeData> getChallenge(RoutingContext context) {
        return Uni.createFrom().item(new ChallengeData(401, "WWW-Authenticate", "Bearer"));
    }

    private Uni<SecurityIdentity> withinScope(VerifiedToken token, RoutingContext context) {
        CompletableFuture<Boolean> covered =
                scopes.covers(token, context.request().method().name(), context.normalizedPath());
        if (covered.isDone() && !covered.isCompletedExceptionally()) {
            return identityIf(covered.join(), token);
        }
        Context ofRequest = context.vertx().getOrCreateContext();
        return Uni.createFrom()
                .completionStage(Future.fromCompletionStage(covered, ofRequest).toCompletionStage())
                .flatMap(isCovered -> identityIf(isCovered, token));
    }

    private static Uni<SecurityIdentity> identityIf(boolean isCovered, VerifiedToken token) {
        return isCovered
                ? Uni.createFrom().item(identity(Caller.of(token)))
                : Uni.createFrom().failure(new AuthenticationFailedException(beyondScope()));
    }

    private static SecurityIdentity identity(Caller caller) {
        return QuarkusSecurityIdentity.builder().setPrincipal(caller).build();
    }

    private static Uni<SecurityIdentity> anonymous(RoutingContext context, TokenFlaw flaw) {
        CurrentCaller.recordFlaw(context, flaw);
        return Uni.createFrom().nullItem();
    }

    private static ProblemException beyondScope() {
        return PlatformProblem.FORBIDDEN.exception(
                "The scope of this token does not cover the request.");
    }

    private static ProblemException noKeys() {
        return new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with(
                                "The service has not loaded the keys for access tokens yet. Try again in a second.")
                        .retryAfter(Duration.ofSeconds(1)));
    }
}
