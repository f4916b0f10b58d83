package com.rechain.dao.user.identity.recovery;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.password.policy.PasswordFlaw;
import com.rechain.dao.user.identity.password.policy.PasswordPolicy;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Gives a password to an account that has none. */
@ApplicationScoped
class FirstPasswordService {
    // Accounts younger than this get no notification about their first password.
    private static final Duration NEW_ACCOUNT_AGE = Duration.ofHours(1);

    private final AccountService accounts;
    private final CredentialService credentials;
    private final PasswordPolicy policy;
    private final PasswordHasher hasher;
    private final Mails mails;
    private final SecurityLog log;
    private final Clock clock;

    FirstPasswordService(
            AccountService accounts,
            CredentialService credentials,
            PasswordPolicy policy,
            PasswordHasher hasher,
            Mails mails,
            SecurityLog log,
            Clock clock) {
        this.accounts = accounts;
        this.credentials = credentials;
        this.policy = policy;
        this.hasher = hasher;
        this.mails = mails;
        this.log = log;
        this.clock = clock;
    }

    boolean exists(UUID accountId) {
        return credentials.password(accountId).isPresent();
    }

    /** Saves the password. Returns a problem if it is refused, and empty on success. */
    Optional<Problem> choose(UUID accountId, String password) {
        AccountView account = accounts.find(accountId).orElseThrow();
        Optional<PasswordFlaw> flaw = policy.flawOf(password, account.ownNames());
        if (flaw.isPresent()) {
            return flaw.map(found -> found.problem("newPassword"));
        }
        PasswordHash hash = hasher.hash(password);
        if (!QuarkusTransaction.requiringNew().call(() -> save(account, hash))) {
            return Optional.of(
                    UserProblem.PASSWORD_EXISTS.with(
                            "Change it by POST /api/v1/auth/change-password."));
        }
        log.passwordChanged(accountId);
        return Optional.empty();
    }

    private boolean save(AccountView account, PasswordHash hash) {
        if (!accounts.lockExclusivelyIfActive(account.id()) || exists(account.id())) {
            return false;
        }
        credentials.create(account.id(), hash);
        if (account.emailVerifiedAt() != null
                && clock.instant().isAfter(account.createdAt().plus(NEW_ACCOUNT_AGE))) {
            mails.requestNotice(MailNotice.PASSWORD_CHANGED, account, account.email(), Map.of());
        }
        return true;
    }
}
