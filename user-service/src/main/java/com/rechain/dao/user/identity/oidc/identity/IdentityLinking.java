package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.LastMethod;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Removed;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Unknown;
import com.rechain.dao.user.identity.credential.method.SignInMethods;
import com.rechain.dao.user.identity.login.password.PasswordConfirmation;
import com.rechain.dao.user.identity.login.password.PasswordVerdict;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.notice.AccountNotices;
import com.rechain.dao.user.identity.oidc.identity.IdentityRows.OwnedIdentity;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.BelongsToAnother;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.Linked;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.Throttled;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.TooMany;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.Unproved;
import com.rechain.dao.user.identity.oidc.identity.LinkIdentityOutcome.WrongPassword;
import com.rechain.dao.user.identity.oidc.proof.IdentityProof;
import com.rechain.dao.user.identity.oidc.proof.OidcAuthentication;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Links OpenID Connect identities to a user's account, and unlinks them. */
@ApplicationScoped
public class IdentityLinking {
    private static final int MAX_IDENTITIES = 10;

    private final LinkedIdentities identities;
    private final OidcAuthentication proofs;
    private final AccountService accounts;
    private final PasswordConfirmation passwords;
    private final SignInMethods methods;
    private final AccountNotices notices;
    private final SecurityLog log;

    IdentityLinking(
            LinkedIdentities identities,
            OidcAuthentication proofs,
            AccountService accounts,
            PasswordConfirmation passwords,
            SignInMethods methods,
            AccountNotices notices,
            SecurityLog log) {
        this.identities = identities;
        this.proofs = proofs;
        this.accounts = accounts;
        this.passwords = passwords;
        this.methods = methods;
        this.notices = notices;
        this.log = log;
    }

    /** The caller's identities, newest first. */
    public List<IdentityView> list(Caller caller) {
        return identities.list(caller.userId());
    }

    /**
     * Links an identity after checking the caller's password, so that a person at an unattended
     * browser cannot gain lasting access.
     *
     * @param ticket the value of the browser's sign-in cookie
     */
    public LinkIdentityOutcome link(
            Caller caller, LinkIdentityRequest request, String ticket, Client client) {
        return switch (passwords.check(caller, request.currentPassword(), client)) {
            case PasswordVerdict.Right _ ->
                    link(caller.userId(), proofs.finish(ticket, request.code(), request.state()));
            case PasswordVerdict.Wrong() -> new WrongPassword();
            case PasswordVerdict.Throttled(Duration delay) -> new Throttled(delay);
        };
    }

    private LinkIdentityOutcome link(UUID accountId, IdentityProof proof) {
        return switch (proof) {
            case IdentityProof.Proved(ProviderClaims claims) ->
                    QuarkusTransaction.requiringNew().call(() -> add(accountId, claims));
            case IdentityProof.Unproved(Problem problem) -> new Unproved(problem);
        };
    }

    private LinkIdentityOutcome add(UUID accountId, ProviderClaims claims) {
        // An account that is being closed must not get an identity.
        if (!accounts.lockExclusivelyIfActive(accountId)) {
            return new WrongPassword();
        }
        List<IdentityView> before = identities.list(accountId);
        if (before.size() >= MAX_IDENTITIES) {
            return new TooMany(MAX_IDENTITIES);
        }
        OwnedIdentity owned = identities.add(accountId, claims);
        if (!owned.accountId().equals(accountId)) {
            return new BelongsToAnother();
        }
        if (before.stream().noneMatch(known -> known.id().equals(owned.identity().id()))) {
            notices.send(accountId, MailNotice.IDENTITY_ADDED, Map.of());
        }
        log.identityAdded(accountId, owned.identity().id());
        return new Linked(owned.identity());
    }

    /** Removes one of the caller's identities, unless it is their last sign-in method. */
    public RemovalOutcome remove(Caller caller, UUID id) {
        return QuarkusTransaction.requiringNew().call(() -> remove(caller.userId(), id));
    }

    private RemovalOutcome remove(UUID accountId, UUID id) {
        // Lock the account: two concurrent removals could otherwise leave no sign-in method.
        boolean active = accounts.lockExclusivelyIfActive(accountId);
        Optional<IdentityView> identity =
                identities.list(accountId).stream().filter(one -> one.id().equals(id)).findFirst();
        if (!active || identity.isEmpty()) {
            return new Unknown();
        }
        if (!methods.canSignInWithout(accountId, List.of(id))) {
            return new LastMethod();
        }
        identities.remove(identity.get());
        notices.send(accountId, MailNotice.IDENTITY_REMOVED, Map.of());
        log.identityRemoved(accountId, id);
        return new Removed();
    }
}
