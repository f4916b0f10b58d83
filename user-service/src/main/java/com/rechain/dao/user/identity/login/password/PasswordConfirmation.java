package com.rechain.dao.user.identity.login.password;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.WalletAccounts;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.login.password.PasswordVerdict.Right;
import com.rechain.dao.user.identity.login.password.PasswordVerdict.Throttled;
import com.rechain.dao.user.identity.login.password.PasswordVerdict.Wrong;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle.Attempt;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;

/**
 * Rechecks a signed-in caller's password before a change that could lock them out. Wrong passwords
 * count towards the sign-in throttle.
 */
@ApplicationScoped
public class PasswordConfirmation {
    private final CredentialService credentials;
    private final PasswordHasher hasher;
    private final LoginThrottle throttle;
    private final AccountService accounts;

    PasswordConfirmation(
            CredentialService credentials,
            PasswordHasher hasher,
            LoginThrottle throttle,
            AccountService accounts) {
        this.credentials = credentials;
        this.hasher = hasher;
        this.throttle = throttle;
        this.accounts = accounts;
    }

    /** The response to a {@link PasswordVerdict.Wrong} password. */
    public static Response wrongPassword() {
        return ProblemResponses.of(
                UserProblem.WRONG_PASSWORD.with(
                        "currentPassword is not the password of your account."));
    }

    /** Loads the caller's account and checks the password. An inactive account always fails. */
    public PasswordVerdict check(Caller caller, String password, Client client) {
        return accounts.findActive(caller.userId())
                .map(account -> check(caller, account, password, client))
                .orElseGet(Wrong::new);
    }

    /**
     * Checks the password of the caller's {@code account}. Wallet accounts are {@linkplain
     * WalletAccounts#refuseWalletCaller refused}.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed; the attempt
     *     does not count
     */
    public PasswordVerdict check(
            Caller caller, AccountView account, String password, Client client) {
        WalletAccounts.refuseWalletCaller(caller);
        Optional<EmailAddress> email = EmailAddress.parse(account.email());
        if (email.isEmpty()) {
            return new Wrong();
        }
        Attempt attempt = throttle.attempt(email.get(), client);
        Optional<Duration> delay = attempt.delay();
        if (delay.isPresent()) {
            return new Throttled(delay.get());
        }
        try {
            PasswordHash stored = credentials.password(caller.userId()).orElse(null);
            if (!hasher.matches(password, stored) || stored == null) {
                return new Wrong();
            }
            throttle.recordSuccess(attempt);
            return new Right(stored);
        } catch (HashPoolFullException e) {
            throttle.rollBack(attempt);
            throw e;
        }
    }
}
