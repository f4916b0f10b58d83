package com.rechain.dao.user.identity.secondfactor;

import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.LastMethod;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Removed;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Unknown;
import com.rechain.dao.user.identity.credential.method.SignInMethods;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.notice.AccountNotices;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.shared.security.SecurityLog;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Locks, counts and removes an account's second factors, and handles the side effects of every
 * change: recovery codes, a notification mail and a security log entry.
 */
@ApplicationScoped
public class FactorChanges implements AccountClosingStep {
    private final FactorRows rows;
    private final SignInMethods methods;
    private final RecoveryCodes recoveryCodes;
    private final AccountNotices mails;
    private final SecurityLog log;

    FactorChanges(
            FactorRows rows,
            SignInMethods methods,
            RecoveryCodes recoveryCodes,
            AccountNotices mails,
            SecurityLog log) {
        this.rows = rows;
        this.methods = methods;
        this.recoveryCodes = recoveryCodes;
        this.mails = mails;
        this.log = log;
    }

    /** The second factors of an account, read from the primary. */
    public Factors find(UUID accountId) {
        return rows.count(accountId);
    }

    /**
     * Locks the account until the current transaction ends, to serialize changes to its second
     * factors. Returns false if it is not active.
     */
    @Transactional(TxType.MANDATORY)
    public boolean lock(UUID accountId) {
        return rows.lock(accountId);
    }

    /**
     * Prepares recovery codes for an account that has none left. Call it outside of a transaction,
     * because hashing takes time.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    public NewRecoveryCodes prepareRecoveryCodes(UUID accountId) {
        return rows.count(accountId).recoveryCodesLeft() == 0
                ? recoveryCodes.make()
                : NewRecoveryCodes.NONE;
    }

    /**
     * Completes the addition of a factor, in the current transaction, which must have locked the
     * account.
     *
     * @return the recovery codes to show; empty if the account still has some
     */
    @Transactional(TxType.MANDATORY)
    public List<String> completeAddition(
            UUID accountId, MailNotice notice, NewRecoveryCodes codes) {
        logAndNotify(accountId, notice);
        if (codes.codes().isEmpty() || rows.count(accountId).recoveryCodesLeft() > 0) {
            return List.of();
        }
        recoveryCodes.replace(accountId, codes);
        return codes.shown();
    }

    /**
     * Completes the removal of a factor, in the current transaction, which must have locked the
     * account. Deletes the recovery codes if no factor remains.
     */
    @Transactional(TxType.MANDATORY)
    public void completeRemoval(UUID accountId) {
        logAndNotify(accountId, MailNotice.SECOND_FACTOR_REMOVED);
        deleteCodesWithoutFactor(accountId);
    }

    /**
     * Replaces the recovery codes.
     *
     * @return the new ones; empty if the account has no second factor
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    Optional<List<String>> replaceCodes(UUID accountId) {
        NewRecoveryCodes codes = recoveryCodes.make();
        return QuarkusTransaction.requiringNew()
                .call(() -> {
                    if (!rows.lock(accountId) || !rows.count(accountId).areRequired()) {
                        return Optional.empty();
                    }
                    recoveryCodes.replace(accountId, codes);
                    logAndNotify(accountId, MailNotice.RECOVERY_CODES_REPLACED);
                    return Optional.of(codes.shown());
                });
    }

    /**
     * Removes all factors, for a user who has lost them. Refuses if passkeys are the user's only
     * sign-in method.
     */
    @Transactional
    RemovalOutcome removeAll(UUID accountId) {
        if (!rows.lock(accountId)) {
            return new Unknown();
        }
        List<UUID> passkeys = rows.passkeys(accountId);
        if (!passkeys.isEmpty() && !methods.canSignInWithout(accountId, passkeys)) {
            return new LastMethod();
        }
        if (rows.count(accountId).areRequired()) {
            logAndNotify(accountId, MailNotice.SECOND_FACTOR_REMOVED);
        }
        rows.deleteAll(accountId);
        return new Removed();
    }

    /**
     * Removes the factors that were added after {@code instant}, in the current transaction,
     * because an attacker may have added them.
     */
    @Transactional(TxType.MANDATORY)
    public void removeSince(UUID accountId, Instant instant) {
        rows.deleteSince(accountId, instant);
        deleteCodesWithoutFactor(accountId);
    }

    @Override
    public void close(UUID accountId) {
        rows.deleteAll(accountId);
    }

    private void deleteCodesWithoutFactor(UUID accountId) {
        if (!rows.count(accountId).areRequired()) {
            recoveryCodes.deleteAll(accountId);
        }
    }

    private void logAndNotify(UUID accountId, MailNotice notice) {
        log.secondFactorsChanged(accountId, notice.name());
        mails.send(accountId, notice, Map.of());
    }
}
