package com.rechain.dao.user.identity.login;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.SuspensionRows;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.login.LoginOutcome.SecondFactorNeeded;
import com.rechain.dao.user.identity.login.LoginOutcome.SignedIn;
import com.rechain.dao.user.identity.login.LoginOutcome.Suspended;
import com.rechain.dao.user.identity.login.LoginOutcome.Throttled;
import com.rechain.dao.user.identity.login.LoginOutcome.WrongCredentials;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle.Attempt;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Signs people in by password. Every unthrottled attempt does the same work, and every wrong
 * attempt gets the same response, so neither timing nor response reveals which accounts exist.
 */
@ApplicationScoped
public class LoginService {
    private static final Logger LOG = Logger.getLogger(LoginService.class);
    // The id to look up if there is no such account, so that the work is the same.
    private static final UUID NO_ACCOUNT = new UUID(0, 0);

    private final AccountService accounts;
    private final CredentialService credentials;
    private final PasswordHasher hasher;
    private final SuspensionRows suspensions;
    private final SecondFactorChallenges secondStep;
    private final SignIns signIns;
    private final LoginThrottle throttle;
    private final SecurityLog log;
    private final MeterRegistry metrics;

    LoginService(
            AccountService accounts,
            CredentialService credentials,
            PasswordHasher hasher,
            SuspensionRows suspensions,
            SecondFactorChallenges secondStep,
            SignIns signIns,
            LoginThrottle throttle,
            SecurityLog log,
            MeterRegistry metrics) {
        this.accounts = accounts;
        this.credentials = credentials;
        this.hasher = hasher;
        this.suspensions = suspensions;
        this.secondStep = secondStep;
        this.signIns = signIns;
        this.throttle = throttle;
        this.log = log;
        this.metrics = metrics;
    }

    /** Identifies a sign-in: the email address that is throttled, and its account lookup. */
    private record SignInName(EmailAddress throttleKey, Supplier<Optional<AccountView>> account) {}

    /**
     * Signs in with address and password.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed; the attempt
     *     does not count
     */
    public LoginOutcome login(EmailAddress email, String password, Client client) {
        return login(new SignInName(email, () -> accounts.findByEmail(email)), password, client);
    }

    /**
     * Signs in with handle and password to an account that has no email address.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed; the attempt
     *     does not count
     */
    public LoginOutcome login(Handle handle, String password, Client client) {
        // Attempts are counted by email address, so use a synthetic one that no account has.
        EmailAddress email = EmailAddress.parse(handle.text() + "@handle.invalid").orElseThrow();
        return login(
                new SignInName(email, () -> accounts.findWithoutAddress(handle)), password, client);
    }

    private LoginOutcome login(SignInName name, String password, Client client) {
        EmailAddress email = name.throttleKey();
        requireHashCapacity();
        Attempt attempt = throttle.attempt(email, client);
        Optional<Duration> delay = attempt.delay();
        if (delay.isPresent()) {
            log.signInThrottled(email, client.address());
            return countOutcome("throttled", new Throttled(delay.get()));
        }
        try {
            return checkPassword(name, password, client, attempt);
        } catch (HashPoolFullException e) {
            throttle.rollBack(attempt);
            countOutcome("overloaded");
            throw e;
        }
    }

    /** Rejects overload before throttling: in a flood, counting would cost more than hashing. */
    private void requireHashCapacity() {
        try {
            hasher.requireCapacity();
        } catch (HashPoolFullException e) {
            countOutcome("overloaded");
            throw e;
        }
    }

    private LoginOutcome checkPassword(
            SignInName name, String password, Client client, Attempt attempt) {
        EmailAddress email = name.throttleKey();
        Optional<AccountView> account = name.account().get();
        UUID id = account.map(AccountView::id).orElse(NO_ACCOUNT);
        PasswordHash stored = credentials.password(id).orElse(null);
        if (!hasher.matches(password, stored) || account.isEmpty() || stored == null) {
            log.signInFailed(email, "wrong-credentials", client.address());
            return countOutcome("wrong-credentials", new WrongCredentials());
        }
        throttle.recordSuccess(attempt);
        if (account.get().status() != AccountStatus.ACTIVE) {
            log.signInFailed(email, "suspended", client.address());
            return countOutcome("suspended", new Suspended(suspensions.reason(id).orElse(null)));
        }
        rehashWhenOutdated(id, password, stored);
        Optional<Problem> challenge = secondStep.challengeFor(account.get());
        if (challenge.isPresent()) {
            log.secondFactorAsked(id, client.address());
            return countOutcome("second-factor", new SecondFactorNeeded(challenge.get()));
        }
        return signIn(email, account.get(), client);
    }

    private LoginOutcome signIn(EmailAddress email, AccountView account, Client client) {
        Optional<OpenedSession> session = signIns.complete(account.id(), client);
        if (session.isEmpty()) {
            log.signInFailed(email, "account-closed", client.address());
            return countOutcome("wrong-credentials", new WrongCredentials());
        }
        return new SignedIn(session.get(), account);
    }

    /** Rehashes the password if the parameters have changed. Only a sign-in has the plaintext. */
    private void rehashWhenOutdated(UUID account, String password, PasswordHash stored) {
        if (hasher.isOutdated(stored)) {
            try {
                credentials.replace(account, stored, hasher.hash(password));
            } catch (HashPoolFullException _) {
                LOG.debug(
                        "Failed to renew an outdated password hash; will retry at the next sign-in");
            }
        }
    }

    private LoginOutcome countOutcome(String name, LoginOutcome outcome) {
        countOutcome(name);
        return outcome;
    }

    private void countOutcome(String name) {
        metrics.counter("dao.logins", "outcome", name).increment();
    }
}
