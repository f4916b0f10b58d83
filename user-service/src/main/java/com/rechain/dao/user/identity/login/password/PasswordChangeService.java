package com.rechain.dao.user.identity.login.password;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.Changed;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.Flawed;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.Throttled;
import com.rechain.dao.user.identity.login.password.PasswordChangeOutcome.WrongPassword;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.notice.AccountNotices;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.password.policy.PasswordFlaw;
import com.rechain.dao.user.identity.password.policy.PasswordPolicy;
import com.rechain.dao.user.identity.session.EndReason;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Changes a password if the current one is known, and ends all other sessions of the account. */
@ApplicationScoped
public class PasswordChangeService {
    private final AccountService accounts;
    private final CredentialService credentials;
    private final PasswordPolicy policy;
    private final PasswordHasher hasher;
    private final PasswordConfirmation confirmation;
    private final SessionService sessions;
    private final MailLinks links;
    private final AccountNotices notices;
    private final SecurityLog log;

    PasswordChangeService(
            AccountService accounts,
            CredentialService credentials,
            PasswordPolicy policy,
            PasswordHasher hasher,
            PasswordConfirmation confirmation,
            SessionService sessions,
            MailLinks links,
            AccountNotices notices,
            SecurityLog log) {
        this.accounts = accounts;
        this.credentials = credentials;
        this.policy = policy;
        this.hasher = hasher;
        this.confirmation = confirmation;
        this.sessions = sessions;
        this.links = links;
        this.notices = notices;
        this.log = log;
    }

    /**
     * Changes the caller's password.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed; a password that
     *     was not checked does not count
     */
    public PasswordChangeOutcome change(
            Caller caller, ChangePasswordRequest request, Client client) {
        Optional<AccountView> account = accounts.find(caller.userId());
        if (account.isEmpty()) {
            return new WrongPassword();
        }
        Optional<PasswordFlaw> flaw =
                policy.flawOf(request.newPassword(), account.get().ownNames());
        if (flaw.isPresent()) {
            return new Flawed(flaw.get());
        }
        return switch (confirmation.check(
                caller, account.get(), request.currentPassword(), client)) {
            case PasswordVerdict.Right(PasswordHash currentHash) ->
                    change(caller, currentHash, hasher.hash(request.newPassword()));
            case PasswordVerdict.Wrong() -> {
                log.passwordChangeRefused(caller.userId());
                yield new WrongPassword();
            }
            case PasswordVerdict.Throttled(Duration delay) -> new Throttled(delay);
        };
    }

    private PasswordChangeOutcome change(
            Caller caller, PasswordHash currentHash, PasswordHash newHash) {
        boolean changed =
                QuarkusTransaction.requiringNew().call(() -> replace(caller, currentHash, newHash));
        if (!changed) {
            return new WrongPassword();
        }
        log.passwordChanged(caller.userId());
        return new Changed();
    }

    private boolean replace(Caller caller, PasswordHash currentHash, PasswordHash newHash) {
        boolean replaced = credentials.replace(caller.userId(), currentHash, newHash);
        if (replaced) {
            sessions.endAll(caller.userId(), caller.sessionId(), EndReason.PASSWORD_CHANGED);
            // Revoke these links: an attacker with the old password may have requested them.
            links.revoke(caller.userId(), Set.of(LinkKind.CHANGE_ADDRESS, LinkKind.RESET_PASSWORD));
            notices.send(caller.userId(), MailNotice.PASSWORD_CHANGED, Map.of());
        }
        return replaced;
    }
}
