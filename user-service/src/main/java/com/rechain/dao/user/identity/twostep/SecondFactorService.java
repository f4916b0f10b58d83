package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.login.SignIns;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle.Attempt;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.notice.AccountNotices;
import com.rechain.dao.user.identity.passkey.PasskeyChecks;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.secondfactor.FactorChanges;
import com.rechain.dao.user.identity.secondfactor.RecoveryCodes;
import com.rechain.dao.user.identity.secondfactor.totp.AuthenticatorApps;
import com.rechain.dao.user.identity.session.SignInOutcome;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Completes a sign-in with a second factor. Attempts are throttled like passwords but counted
 * separately, so that the right password does not clear the count of wrong codes.
 */
@ApplicationScoped
class SecondFactorService {
    private final SignInTickets tickets;
    private final AuthenticatorApps apps;
    private final RecoveryCodes recoveryCodes;
    private final PasskeyChecks passkeys;
    private final FactorChanges factors;
    private final AccountNotices mails;
    private final LoginThrottle throttle;
    private final SignIns signIns;
    private final AccountService accounts;
    private final SecurityLog log;

    SecondFactorService(
            SignInTickets tickets,
            AuthenticatorApps apps,
            RecoveryCodes recoveryCodes,
            PasskeyChecks passkeys,
            FactorChanges factors,
            AccountNotices mails,
            LoginThrottle throttle,
            SignIns signIns,
            AccountService accounts,
            SecurityLog log) {
        this.tickets = tickets;
        this.apps = apps;
        this.recoveryCodes = recoveryCodes;
        this.passkeys = passkeys;
        this.factors = factors;
        this.mails = mails;
        this.throttle = throttle;
        this.signIns = signIns;
        this.accounts = accounts;
        this.log = log;
    }

    /**
     * Signs in with the ticket from the password step and a second factor.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed; the attempt
     *     does not count
     */
    SignInOutcome signIn(SecondFactorRequest request, Client client) {
        Optional<SignInTicket> ticket = tickets.open(request.ticket());
        if (ticket.isEmpty()) {
            return new Refused(UserProblem.SIGN_IN_EXPIRED.with("Enter your password again."));
        }
        // Attempts are counted by email address, so use a synthetic one that no account has.
        EmailAddress throttleKey =
                EmailAddress.parse(ticket.get().accountId() + "@second-factor.invalid")
                        .orElseThrow();
        Attempt attempt = throttle.attemptCode(throttleKey, client);
        Optional<Duration> delay = attempt.delay();
        if (delay.isPresent()) {
            return new Refused(
                    PlatformProblem.TOO_MANY_REQUESTS
                            .with("There were too many wrong codes. Wait before you try again.")
                            .retryAfter(delay.get()));
        }
        try {
            SignInOutcome outcome = check(ticket.get(), request, client);
            if (outcome instanceof SignedIn) {
                throttle.recordSuccess(attempt);
            }
            return outcome;
        } catch (HashPoolFullException e) {
            throttle.rollBack(attempt);
            throw e;
        }
    }

    private SignInOutcome check(SignInTicket ticket, SecondFactorRequest request, Client client) {
        UUID accountId = ticket.accountId();
        Optional<SignedIn> signedIn =
                proof(ticket, request)
                        .flatMap(proof ->
                                signIns.complete(accountId, client, () -> use(ticket, proof)))
                        .flatMap(session ->
                                accounts.findActive(accountId)
                                        .map(account -> new SignedIn(session, account)));
        if (signedIn.isEmpty()) {
            log.secondFactorRefused(accountId, client.address());
            return new Refused(
                    UserProblem.INVALID_SECOND_FACTOR.with(
                            "Each code works once. If your app's codes are refused again and again, check the"
                                    + " time of your phone, or use a recovery code."));
        }
        return signedIn.get();
    }

    private boolean use(SignInTicket ticket, BooleanSupplier proof) {
        boolean used = tickets.use(ticket) && proof.getAsBoolean();
        if (used) {
            apps.resetFailures(ticket.accountId());
        }
        return used;
    }

    /** Verifies the second factor, and returns the action that consumes it; empty if wrong. */
    private Optional<BooleanSupplier> proof(SignInTicket ticket, SecondFactorRequest request) {
        UUID accountId = ticket.accountId();
        if (request.code() != null) {
            OptionalLong step = apps.check(accountId, request.code());
            return step.isPresent()
                    ? Optional.of(() -> apps.use(accountId, step.getAsLong()))
                    : Optional.empty();
        }
        if (request.recoveryCode() != null) {
            return recoveryCodes
                    .match(accountId, request.recoveryCode())
                    .map(match -> () -> useRecoveryCode(accountId, match));
        }
        return Optional.ofNullable(request.credential())
                .flatMap(signed -> passkeys.verify(signed, ticket.bytes(), false))
                .filter(passkey -> passkey.accountId().equals(accountId))
                .map(passkey -> () -> passkeys.use(passkey));
    }

    private boolean useRecoveryCode(UUID accountId, RecoveryCodes.Match match) {
        boolean used = recoveryCodes.use(accountId, match);
        if (used) {
            int left = factors.find(accountId).recoveryCodesLeft();
            mails.send(
                    accountId,
                    MailNotice.RECOVERY_CODE_USED,
                    Map.of("left", Integer.toString(left)));
        }
        return used;
    }
}
