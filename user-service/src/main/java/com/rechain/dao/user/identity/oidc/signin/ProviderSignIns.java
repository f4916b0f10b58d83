package com.rechain.dao.user.identity.oidc.signin;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.extension.MembershipsByEmail;
import com.rechain.dao.user.identity.login.SignIns;
import com.rechain.dao.user.identity.oidc.proof.IdentityProof;
import com.rechain.dao.user.identity.oidc.proof.OidcAuthentication;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.identity.session.SignInOutcome;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/** Signs in users who have authenticated at the OpenID Connect provider. */
@ApplicationScoped
public class ProviderSignIns {
    private static final int MAX_ATTEMPTS = 3;

    private final OidcAuthentication proofs;
    private final ProviderAccounts providerAccounts;
    private final AccountService accounts;
    private final SessionService sessions;
    private final SecurityLog log;
    private final MeterRegistry metrics;
    private final MembershipsByEmail provedAddresses;

    ProviderSignIns(
            OidcAuthentication proofs,
            ProviderAccounts providerAccounts,
            AccountService accounts,
            SessionService sessions,
            SecurityLog log,
            MeterRegistry metrics,
            MembershipsByEmail provedAddresses) {
        this.provedAddresses = provedAddresses;
        this.proofs = proofs;
        this.providerAccounts = providerAccounts;
        this.accounts = accounts;
        this.sessions = sessions;
        this.log = log;
        this.metrics = metrics;
    }

    /**
     * Finishes the sign-in of a user who has returned from the provider.
     *
     * @param ticket the value of the browser's sign-in cookie
     */
    public SignInOutcome finish(String ticket, String code, String state, Client client) {
        SignInOutcome outcome =
                switch (proofs.finish(ticket, code, state)) {
                    case IdentityProof.Proved(ProviderClaims claims) -> signIn(claims, client);
                    case IdentityProof.Unproved(Problem problem) -> new Refused(problem);
                };
        switch (outcome) {
            case SignedIn signedIn ->
                    log.signedIn(
                            signedIn.account().id(), signedIn.session().id(), client.address());
            case Refused(Problem problem) ->
                    log.providerSignInFailed(problem.code(), client.address());
        }
        String outcomeTag = outcome instanceof SignedIn ? "provider-ok" : "provider-refused";
        metrics.counter("dao.logins", "outcome", outcomeTag).increment();
        return outcome;
    }

    private SignInOutcome signIn(ProviderClaims claims, Client client) {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                UUID known =
                        QuarkusTransaction.requiringNew()
                                .call(() -> providerAccounts.findOrCreate(claims))
                                .id();
                UUID accountId = provedAddresses.takeOverMemberships(known);
                return QuarkusTransaction.requiringNew()
                        .call(() -> startSession(accountId, client));
            } catch (AddressTakenException _) {
                return new Refused(addressTaken());
            } catch (ConcurrentSignUpException _) {
                log.providerSignInFailed("taken-meanwhile", client.address());
            }
        }
        return new Refused(PlatformProblem.UNAVAILABLE.with("Begin again in a moment."));
    }

    private SignInOutcome startSession(UUID accountId, Client client) {
        return accounts.lockIfActive(accountId)
                ? new SignedIn(
                        sessions.start(accountId, client), accounts.find(accountId).orElseThrow())
                : new Refused(SignIns.suspended(null));
    }

    private static Problem addressTaken() {
        return UserProblem.EMAIL_TAKEN
                .with(
                        "An account has confirmed the address that the provider names. Sign in to that account, and add"
                                + " the provider there.")
                .because("email", "unique", "belongs to another account");
    }
}
