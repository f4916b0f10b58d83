package com.rechain.dao.gateway.admission.auth;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.admission.auth.AuthVerdict.Anonymous;
import com.rechain.dao.gateway.admission.auth.AuthVerdict.Genuine;
import com.rechain.dao.gateway.admission.auth.AuthVerdict.Ignored;
import com.rechain.dao.gateway.admission.auth.AuthVerdict.Refused;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.platform.security.AccessTokenVerifier;
import com.rechain.dao.platform.security.TokenFlaw;
import com.rechain.dao.platform.security.TokenVerdict;
import com.rechain.dao.platform.security.VerificationKeys;
import com.rechain.dao.platform.security.VerifiedToken;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Refuses requests with a forged or expired access token, or one of an ended session, before they
 * reach a service. On routes that need no token, an invalid one is ignored. As long as the keys are
 * not loaded, no token is accepted. Never blocks.
 */
public final class AccessTokenCheck {
    private static final Logger LOG = Logger.getLogger(AccessTokenCheck.class);
    private static final String SCHEME = "Bearer ";
    private static final CharSequence CHALLENGE = HttpHeaders.createOptimized("WWW-Authenticate");
    private static final AuthVerdict ANONYMOUS = new Anonymous();
    private static final AuthVerdict IGNORED = new Ignored();
    private static final AuthVerdict NO_KEYS =
            new Refused(
                    GatewayProblem.KEYS_UNAVAILABLE
                            .with(
                                    "The gateway has not loaded the keys for access tokens yet. Try again in a second.")
                            .retryAfter(Duration.ofSeconds(1)));

    private final AccessTokenVerifier verifier;
    private final ActiveUsers activeUsers;
    private final AuthenticatedRoutes signInRoutes = AuthenticatedRoutes.ofContracts();

    /**
     * @param ended tests whether the session with an id has ended
     */
    public AccessTokenCheck(
            VerificationKeys keys, Predicate<UUID> ended, AuthConfig config, Clock clock) {
        this.verifier = new AccessTokenVerifier(keys, clock, config.rememberedTokens(), ended);
        this.activeUsers = new ActiveUsers(config.countedPeople(), clock);
    }

    public AuthVerdict verdict(HttpServerRequest request) {
        if (!request.headers().contains(HttpHeaders.AUTHORIZATION)) {
            return ANONYMOUS;
        }
        List<String> values = request.headers().getAll(HttpHeaders.AUTHORIZATION);
        String value = values.getFirst();
        if (values.size() > 1 || !value.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return refuse(request, TokenFlaw.NOT_A_BEARER);
        }
        return switch (verifier.verify(value.substring(SCHEME.length()).trim())) {
            case TokenVerdict.Accepted(VerifiedToken token) -> {
                activeUsers.recordSeen(token.userId(), token.expiresAt());
                yield new Genuine(token);
            }
            case TokenVerdict.Refused(TokenFlaw flaw, String reason) -> {
                LOG.debugf("Refused an access token: %s", reason);
                yield refuse(request, flaw);
            }
            case TokenVerdict.NoKeys _ -> NO_KEYS;
        };
    }

    /**
     * Removes the access token from {@code request}. A 401 or 404 response then also reports the
     * token as invalid (RFC 9110, 11.6.1), so a member of a private space knows to renew it.
     */
    public void ignoreToken(HttpServerRequest request) {
        request.headers().remove(HttpHeaders.AUTHORIZATION);
        HttpServerResponse response = request.response();
        response.headersEndHandler(_ -> {
            if (response.getStatusCode() == 401 || response.getStatusCode() == 404) {
                response.headers().set(CHALLENGE, GatewayResponses.INVALID_TOKEN);
            }
        });
    }

    /** The number of users who have sent a token that is still valid. */
    public int activeUsers() {
        return activeUsers.count();
    }

    private AuthVerdict refuse(HttpServerRequest request, TokenFlaw flaw) {
        return signInRoutes.needsAccessToken(request.method(), request.uri())
                ? new Refused(GatewayProblem.UNAUTHENTICATED.with(flaw.text()))
                : IGNORED;
    }
}
