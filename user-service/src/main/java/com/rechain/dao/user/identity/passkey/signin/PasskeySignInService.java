package com.rechain.dao.user.identity.passkey.signin;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.SignIns;
import com.rechain.dao.user.identity.passkey.PasskeyChecks;
import com.rechain.dao.user.identity.passkey.browser.RequestOptions;
import com.rechain.dao.user.identity.passkey.browser.SignedChallenge;
import com.rechain.dao.user.identity.passkey.verification.VerifiedPasskey;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import com.rechain.dao.user.identity.secondfactor.totp.AuthenticatorApps;
import com.rechain.dao.user.identity.session.SignInOutcome;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Signs people in with a passkey, without a name and a password. */
@ApplicationScoped
class PasskeySignInService {
    private static final String PURPOSE = "sign-in with a passkey";

    private final PasskeyChecks passkeys;
    private final OneTimeTokens challenges;
    private final AuthenticatorApps apps;
    private final AccountService accounts;
    private final SignIns signIns;

    PasskeySignInService(
            PasskeyChecks passkeys,
            OneTimeTokens challenges,
            AuthenticatorApps apps,
            AccountService accounts,
            SignIns signIns) {
        this.passkeys = passkeys;
        this.challenges = challenges;
        this.apps = apps;
        this.accounts = accounts;
        this.signIns = signIns;
    }

    /** Options with a new challenge; empty if the public URL does not support passkeys. */
    Optional<RequestOptions> options() {
        return passkeys.optionsForAnyPasskey(challenges.make(PURPOSE));
    }

    SignInOutcome signIn(SignedChallenge signed, Client client) {
        Optional<byte[]> challenge =
                passkeys.challengeIn(signed).filter(bytes -> challenges.isValid(PURPOSE, bytes));
        Optional<VerifiedPasskey> passkey =
                challenge.flatMap(bytes -> passkeys.verify(signed, bytes, true));
        Optional<AccountView> account = passkey.flatMap(found -> accounts.find(found.accountId()));
        if (account.isEmpty()) {
            return invalidPasskey();
        }
        if (account.get().status() != AccountStatus.ACTIVE) {
            return new Refused(SignIns.suspended(null));
        }
        return signIns.complete(
                        account.get().id(),
                        client,
                        () -> use(challenge.orElseThrow(), passkey.orElseThrow()))
                .<SignInOutcome>map(session -> new SignedIn(session, account.get()))
                .orElseGet(PasskeySignInService::invalidPasskey);
    }

    private boolean use(byte[] challenge, VerifiedPasskey passkey) {
        boolean used = challenges.use(challenge) && passkeys.use(passkey);
        if (used) {
            apps.resetFailures(passkey.accountId());
        }
        return used;
    }

    /** Hides whether the passkey is unknown or has not signed a valid challenge. */
    private static SignInOutcome invalidPasskey() {
        return new Refused(
                UserProblem.INVALID_PASSKEY.with(
                        "It may have been removed, or it took too long. Try again, or sign in with your password."));
    }
}
