package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.oidc.proof.IdentityProof.Proved;
import com.rechain.dao.user.identity.oidc.proof.IdentityProof.Unproved;
import com.rechain.dao.user.identity.oidc.provider.CodeExchangeOutcome;
import com.rechain.dao.user.identity.oidc.provider.IdentityProvider;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;
import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Authenticates users at the OpenID Connect provider. Calls can take several seconds, so make none
 * in a transaction.
 */
@ApplicationScoped
public class OidcAuthentication {
    private static final Logger LOG = Logger.getLogger(OidcAuthentication.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final IdentityProvider provider;
    private final SignInAttempts attempts;
    private final UsedSignInAttempts used;
    private volatile boolean failing;

    OidcAuthentication(
            IdentityProvider provider, SignInAttempts attempts, UsedSignInAttempts used) {
        this.provider = provider;
        this.attempts = attempts;
        this.used = used;
    }

    /**
     * Begins a sign-in attempt. Its ticket, a random secret, must reach only the caller's browser.
     */
    public BeginOutcome begin() {
        if (provider.name().isEmpty()) {
            return new BeginOutcome.Refused(notOffered());
        }
        SignInAttempt attempt = attempts.begin();
        try {
            String address = provider.signInUrl(attempt);
            failing = false;
            return new BeginOutcome.Begun(attempt, address);
        } catch (IOException e) {
            return new BeginOutcome.Refused(unavailable(e));
        }
    }

    /**
     * Finishes an attempt. The call can be retried if the provider was unavailable.
     *
     * @param ticket the value of the browser's sign-in cookie
     * @param code the authorization code from the provider's redirect
     * @param state the state that came with the code
     */
    public IdentityProof finish(String ticket, String code, String state) {
        if (provider.name().isEmpty()) {
            return new Unproved(notOffered());
        }
        Optional<SignInAttempt> attempt = attempts.find(ticket, state);
        return attempt.isEmpty() ? closed() : finish(attempt.get(), code);
    }

    private IdentityProof finish(SignInAttempt attempt, String code) {
        try {
            CodeExchangeOutcome answer = provider.exchange(code, attempt);
            failing = false;
            return switch (answer) {
                case CodeExchangeOutcome.Proved(ProviderClaims claims) ->
                        used.use(attempt) ? new Proved(claims) : closed();
                case CodeExchangeOutcome.Refused(String reason) -> unproved(reason);
            };
        } catch (IOException e) {
            return new Unproved(unavailable(e));
        }
    }

    private static IdentityProof closed() {
        return new Unproved(
                UserProblem.SIGN_IN_CLOSED.with(
                        "Begin again, and come back from the provider in the same browser within %d minutes."
                                .formatted(SignInAttempts.VALID_FOR.toMinutes())));
    }

    private static IdentityProof unproved(String reason) {
        LOG.warnf("A sign-in with the provider failed: %s", reason);
        return new Unproved(
                UserProblem.IDENTITY_NOT_PROVED.with(
                        "Begin again. If that does not help, write to the operators of this platform."));
    }

    private static Problem notOffered() {
        return PlatformProblem.NOT_FOUND.with("This platform offers no sign-in with a provider.");
    }

    private Problem unavailable(IOException cause) {
        if (failing) {
            LOG.debugf("The sign-in provider failed again: %s", cause.getMessage());
        } else {
            LOG.warnf(
                    "The sign-in provider (dao.oidc.issuer) failed. People cannot sign in with it: %s",
                    cause.getMessage());
        }
        failing = true;
        return PlatformProblem.UNAVAILABLE
                .with("The sign-in provider does not answer. Try again, or sign in another way.")
                .retryAfter(RETRY_AFTER);
    }
}
