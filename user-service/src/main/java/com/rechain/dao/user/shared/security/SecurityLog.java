package com.rechain.dao.user.shared.security;

import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Logs account security events, one line each, under the category {@code
 * com.rechain.dao.user.security.SecurityLog}. No line contains a secret, an email address or
 * caller-supplied text, so callers cannot forge lines. What people do every day, such as mistyping
 * a password, is INFO; signs of an attack are warnings.
 */
@ApplicationScoped
public class SecurityLog {
    // Operators filter by this name, so it does not follow the package.
    private static final Logger LOG = Logger.getLogger("com.rechain.dao.user.security.SecurityLog");

    public void registered(UUID account) {
        LOG.infof("event=account-registered account=%s", account);
    }

    public void signedIn(UUID account, UUID session, String client) {
        LOG.infof("event=sign-in-ok account=%s session=%s client=%s", account, session, client);
    }

    public void signInFailed(EmailAddress who, String reason, String client) {
        LOG.infof(
                "event=sign-in-failed reason=%s who=%s client=%s", reason, pseudonym(who), client);
    }

    public void signInThrottled(EmailAddress who, String client) {
        LOG.warnf("event=sign-in-throttled who=%s client=%s", pseudonym(who), client);
    }

    public void providerSignInFailed(String reason, String client) {
        LOG.infof("event=provider-sign-in-failed reason=%s client=%s", reason, client);
    }

    public void walletSignInFailed(String reason, String client) {
        LOG.infof("event=wallet-sign-in-failed reason=%s client=%s", reason, client);
    }

    public void identityAdded(UUID account, UUID identity) {
        LOG.infof("event=identity-added account=%s identity=%s", account, identity);
    }

    public void identityRemoved(UUID account, UUID identity) {
        LOG.infof("event=identity-removed account=%s identity=%s", account, identity);
    }

    public void refreshTokenReused(UUID account, UUID session) {
        LOG.errorf("event=refresh-token-reused account=%s session=%s", account, session);
    }

    public void sessionEnded(UUID account, UUID session, String reason) {
        LOG.infof("event=session-ended account=%s session=%s reason=%s", account, session, reason);
    }

    public void passwordChanged(UUID account) {
        LOG.infof("event=password-changed account=%s", account);
    }

    public void passwordChangeRefused(UUID account) {
        LOG.infof("event=password-change-refused account=%s", account);
    }

    public void passwordReset(UUID account) {
        LOG.infof("event=password-reset account=%s", account);
    }

    public void addressConfirmed(UUID account) {
        LOG.infof("event=address-confirmed account=%s", account);
    }

    public void addressChanged(UUID account) {
        LOG.infof("event=address-changed account=%s", account);
    }

    public void addressChangeUndone(UUID account) {
        LOG.warnf("event=address-change-undone account=%s", account);
    }

    public void secondFactorsChanged(UUID account, String change) {
        LOG.infof("event=second-factors-changed account=%s change=%s", account, change);
    }

    public void secondFactorAsked(UUID account, String client) {
        LOG.infof("event=second-factor-asked account=%s client=%s", account, client);
    }

    public void secondFactorRefused(UUID account, String client) {
        LOG.infof("event=second-factor-refused account=%s client=%s", account, client);
    }

    public void passkeyRefused(UUID account, UUID passkey, String reason) {
        LOG.warnf(
                "event=passkey-refused account=%s passkey=%s reason=%s", account, passkey, reason);
    }

    public void programTokenCreated(UUID account, UUID token, String scope) {
        LOG.infof(
                "event=program-token-created account=%s token=%s scope=%s", account, token, scope);
    }

    public void programTokenRevoked(UUID account, UUID token) {
        LOG.infof("event=program-token-revoked account=%s token=%s", account, token);
    }

    public void keysRotated(String kid, boolean compromised) {
        LOG.warnf("event=signing-keys-rotated kid=%s compromised=%s", kid, compromised);
    }

    /** A stable hash of the email address, which can only be reversed by guessing. */
    private static String pseudonym(EmailAddress who) {
        return Sha256.hex(who.key()).substring(0, 16);
    }
}
