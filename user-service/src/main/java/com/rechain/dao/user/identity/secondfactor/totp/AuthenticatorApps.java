package com.rechain.dao.user.identity.secondfactor.totp;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.notice.AccountNotices;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.password.HmacSha256;
import com.rechain.dao.user.identity.secondfactor.FactorChanges;
import com.rechain.dao.user.identity.secondfactor.NewRecoveryCodes;
import com.rechain.dao.user.identity.secondfactor.totp.ConfirmAppOutcome.Confirmed;
import com.rechain.dao.user.identity.secondfactor.totp.ConfirmAppOutcome.NothingToConfirm;
import com.rechain.dao.user.identity.secondfactor.totp.ConfirmAppOutcome.WrongCode;
import com.rechain.dao.user.identity.token.TokenConfig;
import com.rechain.dao.user.shared.security.AesGcm;
import com.rechain.dao.user.shared.web.PlatformUrl;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jboss.logging.Logger;

/** Sets up authenticator apps, and checks their codes. Secrets are stored encrypted. */
@ApplicationScoped
public class AuthenticatorApps {
    private static final Logger LOG = Logger.getLogger(AuthenticatorApps.class);
    private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(15);
    // NIST SP 800-63B allows at most 100 consecutive failures; a code has only six digits.
    private static final int MAX_FAILURES = 100;
    private static final int NOTIFY_AFTER_FAILURES = 10;

    private final TotpRows rows;
    private final FactorChanges factors;
    private final AccountNotices mails;
    private final PlatformUrl address;
    private final AesGcm cipher;
    private final Clock clock;

    AuthenticatorApps(
            TotpRows rows,
            FactorChanges factors,
            AccountNotices mails,
            PlatformUrl address,
            TokenConfig config,
            Clock clock) {
        this.rows = rows;
        this.factors = factors;
        this.mails = mails;
        this.address = address;
        this.clock = clock;
        cipher =
                new AesGcm(
                        HmacSha256.withKey(config.keyEncryptionKey())
                                .of("authenticator apps".getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Creates and stores the secret for a new app. The current app stays valid until {@link
     * #confirm} accepts a code from the new one.
     *
     * @return empty if the account is no longer active
     */
    Optional<NewTotpView> begin(Caller caller) {
        UUID accountId = caller.userId();
        TotpSecret secret = TotpSecret.make();
        byte[] encrypted = cipher.encrypt(accountId.toString(), secret.bytes());
        boolean stored =
                QuarkusTransaction.requiringNew()
                        .call(() -> {
                            if (!factors.lock(accountId)) {
                                return false;
                            }
                            rows.delete(accountId, false);
                            rows.insertUnconfirmed(accountId, encrypted, clock.instant());
                            return true;
                        });
        return stored
                ? Optional.of(
                        new NewTotpView(
                                secret.base32(), secret.uri(address.host(), caller.handle())))
                : Optional.empty();
    }

    /**
     * Activates the new app, if {@code code} is one of its codes. Repeating the same code changes
     * nothing, so clients can retry.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    ConfirmAppOutcome confirm(UUID accountId, String code) {
        if (stepOfNewApp(accountId, code).isEmpty()) {
            return withoutNewApp(accountId, code);
        }
        NewRecoveryCodes codes = factors.prepareRecoveryCodes(accountId);
        return QuarkusTransaction.requiringNew().call(() -> confirm(accountId, code, codes));
    }

    private ConfirmAppOutcome confirm(UUID accountId, String code, NewRecoveryCodes codes) {
        if (!factors.lock(accountId)) {
            return new NothingToConfirm();
        }
        OptionalLong step = stepOfNewApp(accountId, code);
        if (step.isEmpty()) {
            return withoutNewApp(accountId, code);
        }
        rows.delete(accountId, true);
        rows.confirm(accountId, step.getAsLong(), clock.instant());
        return new Confirmed(
                factors.completeAddition(accountId, MailNotice.AUTHENTICATOR_APP_ADDED, codes));
    }

    /** The 30-second time step for which the unconfirmed app shows {@code code}; empty if none. */
    private OptionalLong stepOfNewApp(UUID accountId, String code) {
        return findRecent(accountId, false)
                .map(app -> match(accountId, app, code))
                .orElseGet(OptionalLong::empty);
    }

    /**
     * The outcome for a code that confirms no new app. Repeating the last accepted code counts as a
     * retry and succeeds. That code is spent, so the response does not help an attacker to guess a
     * valid one.
     */
    private ConfirmAppOutcome withoutNewApp(UUID accountId, String code) {
        if (findRecent(accountId, false).isPresent()) {
            return new WrongCode();
        }
        return findRecent(accountId, true)
                .filter(app ->
                        secret(accountId, app)
                                .filter(secret ->
                                        TotpCodes.isCodeOfStep(secret, app.lastStep(), code))
                                .isPresent())
                .<ConfirmAppOutcome>map(_ -> new Confirmed(List.of()))
                .orElseGet(NothingToConfirm::new);
    }

    /** The app that was created or confirmed within {@link #SETUP_TIMEOUT}. */
    private Optional<StoredTotp> findRecent(UUID accountId, boolean confirmed) {
        Instant oldest = clock.instant().minus(SETUP_TIMEOUT);
        return rows.find(accountId, confirmed).filter(app -> app.createdAt().isAfter(oldest));
    }

    /** Removes the app that is in use; returns false if there is none. */
    boolean remove(UUID accountId) {
        return QuarkusTransaction.requiringNew()
                .call(() -> {
                    boolean removed = factors.lock(accountId) && rows.delete(accountId, true);
                    if (removed) {
                        factors.completeRemoval(accountId);
                    }
                    return removed;
                });
    }

    /**
     * Checks a code against the active app. Every code counts as a failure until a sign-in
     * completes. After 100 consecutive failures the app is blocked until the user signs in with
     * another second factor.
     *
     * @return the time step to pass to {@link #use}; empty if the code is wrong or was used
     */
    public OptionalLong check(UUID accountId, String code) {
        Optional<StoredTotp> app =
                QuarkusTransaction.requiringNew()
                        .call(() ->
                                rows.countFailure(accountId, MAX_FAILURES)
                                        ? rows.find(accountId, true)
                                        : Optional.empty());
        if (app.isEmpty()) {
            return OptionalLong.empty();
        }
        OptionalLong step = match(accountId, app.get(), code);
        if (step.isEmpty() && app.get().failures() == NOTIFY_AFTER_FAILURES) {
            QuarkusTransaction.requiringNew()
                    .run(() -> mails.send(accountId, MailNotice.WRONG_CODES, Map.of()));
        }
        return step;
    }

    /** Marks a code as used, in the current transaction. Returns false if it already was. */
    @Transactional(TxType.MANDATORY)
    public boolean use(UUID accountId, long step) {
        return rows.use(accountId, step);
    }

    /** Resets the count of wrong codes after a successful sign-in. */
    @Transactional(TxType.MANDATORY)
    public void resetFailures(UUID accountId) {
        rows.resetFailures(accountId);
    }

    private OptionalLong match(UUID accountId, StoredTotp app, String code) {
        return secret(accountId, app)
                .map(secret -> TotpCodes.match(secret, code, clock.instant(), app.lastStep()))
                .orElseGet(OptionalLong::empty);
    }

    private Optional<TotpSecret> secret(UUID accountId, StoredTotp app) {
        Optional<byte[]> secret = cipher.decrypt(accountId.toString(), app.secret());
        if (secret.isEmpty()) {
            LOG.errorf(
                    "Failed to decrypt the authenticator app of account %s: it was encrypted with another"
                            + " dao.tokens.key-encryption-key (DAO_TOKENS_KEY_ENCRYPTION_KEY)",
                    accountId);
        }
        return secret.map(TotpSecret::new);
    }
}
